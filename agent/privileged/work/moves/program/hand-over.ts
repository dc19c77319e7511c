// The task that makes the directories of a volume independent of the subvolume of a leaving brick.
import { isDeepStrictEqual } from 'node:util';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import { mapAtMost } from '../../../../../shared/runtime/map-at-most.ts';
import { attribute, isOfDirectoryCopy, layoutShareIn } from '../../../brick/attributes.ts';
import { isDirectory, pathOf, textOf } from '../../../brick/entry.ts';
import { attributeOf, setModifiedAt } from '../../../brick/system-calls.ts';
import { openTree, pathOfDirectory } from '../../../brick/tree.ts';
import { type Metadata, writeMetadata } from '../../../brick/write-entry.ts';
import { subvolumesIn } from '../../../gluster/parse-client-graph.ts';
import { batchesOf, fixDirectories } from '../../../mount/fix-directories.ts';
import { atPath, type Copy, withMounted, withOwn } from '../../copies/executor/copy.ts';
import { type MoveTask, type MoveWork, syncBricks, withMoveWork, withoutOwn } from './move-mounts.ts';

export interface HandOver extends MoveTask {
  readonly what: 'layouts' | 'metadata';
}

const directoriesAtOnce = 8;
const ofEachCopy: readonly string[] = [attribute.times, attribute.layoutMark];
const acls = [attribute.accessAcl, attribute.defaultAcl];

export function handOver(task: HandOver): Promise<null> {
  return withMoveWork(task, async (work) => {
    if (!work.own.isLeaving)
      throw new MortarError('conflict', `glusterd has not marked ${task.brick} as leaving for its clients`);
    const wanted = { skipsFiles: true, gfid: true, attributes: [attribute.layout] };
    const directories = Iterator.from(openTree(task.brick, task.volumeId).walk(wanted)).filter(
      (entry) => isDirectory(entry) && entry.gfid !== null,
    );
    if (task.what === 'layouts') {
      const ranged = directories.filter(({ attributes }) => (layoutShareIn(attributes) ?? 0) > 0);
      for (const gfids of batchesOf(ranged.map(({ gfid }) => gfid ?? '')))
        await fixDirectories(await work.rootOf(withoutOwn), gfids);
      return null;
    }
    for (const batch of batchesOf(directories.map((entry) => [entry.gfid ?? '', pathOf(entry)] as const)))
      await mapAtMost(directoriesAtOnce, batch, ([gfid, walked]) => copyMetadata(gfid, walked, work));
    await syncBricks(staying(work).flatMap(work.bricksOf), work);
    return null;
  });
}

function staying({ graph, own }: MoveWork): string[] {
  return subvolumesIn(graph).filter((subvolume) => subvolume !== own.subvolume);
}

function metadataOf({ stats, attributes }: Copy): Metadata {
  const shared = Object.entries(attributes).filter(
    ([name]) => isOfDirectoryCopy(name) && !ofEachCopy.includes(name),
  );
  const [uid, gid, mode] = [Number(stats.uid), Number(stats.gid), Number(stats.mode & 0o7777n)];
  return { uid, gid, mode, attributes: Object.fromEntries(shared) };
}

/**
 * The marked copy of a directory has its true permissions and attributes. Any other one only adds the attributes that clients see and
 * others lack. Clients also see the latest time of all copies.
 */
async function copyMetadata(gfid: string, walked: string, work: MoveWork): Promise<void> {
  // A crash can leave a directory without its handle.
  const pathNow = (): string | null =>
    pathOfDirectory(work.brick, gfid) ??
    openTree(work.brick).at(walked, { gfid: true }, (entry) => (entry.gfid === gfid ? walked : null));
  const letters = pathNow();
  if (letters === null) return;
  const isRepeated = await copyAt(textOf(letters), work).catch((error: unknown) =>
    pathNow() === letters ? Promise.reject(error) : true,
  );
  if (isRepeated || pathNow() !== letters) await copyMetadata(gfid, walked, work);
}

/** Returns whether a client has changed the directory meanwhile, which the copying may have undone. */
async function copyAt(path: string, work: MoveWork): Promise<boolean> {
  const readOwn = () =>
    withOwn(atPath(path), work, (copy) => ({
      ...metadataOf(copy),
      isTrue: attribute.layoutMark in copy.attributes,
    }));
  const own = await readOwn();
  // This lookup creates the copies that are missing.
  const seen = await withMounted(work.graph.distribute, { path }, work, ({ stats, descriptor }) => ({
    mtimeNs: stats.mtimeNs,
    attributes: Object.entries(own?.attributes ?? {}).filter(
      ([name, hex]) => own?.isTrue || attributeOf(descriptor, name) === hex,
    ),
  }));
  if (own === null || seen === null) return false;
  const attributes = Object.fromEntries(seen.attributes);
  const times: (bigint | null)[] = [];
  for (const subvolume of staying(work))
    times.push(
      await withMounted(subvolume, { path }, work, (copy) => {
        const names = [...Object.keys(attributes), ...(own.isTrue ? acls : [])];
        const present = names.flatMap((name) => {
          const hex = attributeOf(copy.descriptor, name);
          return hex === null ? [] : [[name, hex]];
        });
        const wanted = { ...(own.isTrue ? own : metadataOf(copy)), attributes };
        writeMetadata(copy.descriptor, wanted, Object.fromEntries(present));
        return copy.stats.mtimeNs;
      }),
    );
  const after = await readOwn();
  if (after === null) return false;
  if (times.includes(null))
    throw new MortarError('conflict', `/${path} is missing on a subvolume that stays`);
  if (times.every((time) => time !== null && time < seen.mtimeNs))
    await withMounted(staying(work)[0] ?? '', { path }, work, ({ descriptor }) =>
      setModifiedAt(descriptor, seen.mtimeNs),
    );
  return !isDeepStrictEqual(after, own);
}
