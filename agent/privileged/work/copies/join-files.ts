// Prepares the adoption of foreign entries that several bricks have, as after a copy with rsync. Each brick in turn compares its entries
// with those of the bricks before it. Entries that are alike get one gfid, and all others a free name, so every version stays.
// Only single bricks are mounted: a lookup in a set would give one gfid to different files, and the larger would overwrite the other.
import { readlink, rename } from 'node:fs/promises';
import { posix } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import { pathBytes } from '../../../../shared/lib/path-text.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { nameOfVersion } from '../../../../shared/model/plan/repair-files.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { gfidIn, writeAttribute } from '../../brick/entries/entry-attributes.ts';
import { isLinkFile, realSizeOf } from '../../brick/entries/entry-parts.ts';
import { forEachChild, placeOf, withEntry } from '../../brick/entries/open-entry.ts';
import { removeName } from '../../brick/entries/remove-copy.ts';
import { hasGfid, type MountWork, withMounted, withMounts } from '../../mount/fresh-mounts.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import { withPlace } from '../saved/write-entries.ts';
import type { Applied, StepEdges } from '../verb.ts';
import { expectAllForeign } from './bad-copies.ts';
import { attributesOfUsers, chunkBytes, findOtherChunk } from './compare-copies.ts';
import { conclude, isPending, leave, tryEach, type WholeWork, withCopy } from './file-work.ts';

type Work = WholeWork & MountWork;
type Outcome = 'joined' | 'deleted' | 'renamed';

/** Then the order is repeated, and skips what has a gfid. */
const patienceMs = 5 * minuteMs;
/** A brick hides an entry without a gfid for a second after its last change. */
const hiddenMs = 2_000;
const mostNamed = 10;

export async function joinFiles(edges: WholeWork & StepEdges): Promise<Applied> {
  const { step, clock } = edges;
  const endsAt = clock.elapsed() + patienceMs;
  const counts = { joined: 0, deleted: 0, renamed: 0 };
  const renamed: string[] = [];

  async function visit(path: string, work: Work): Promise<null> {
    if (clock.elapsed() > endsAt) return null;
    return withCopy({ path }, work, async (own) => {
      const isForeign = gfidIn(own.attributes) === null;
      // Another name may have given it its gfid.
      if (!isForeign && !own.stats.isDirectory() && own.stats.nlink <= 2n) return null;
      const outcome = await withNamesake(path, work, (other, isPartner) => join(own, other, isPartner, work));
      if (outcome !== null && isForeign) counts[outcome] += 1;
      if (outcome === 'renamed' && renamed.length < mostNamed) renamed.push(nameOfVersion(path, step));
      if (outcome === 'joined')
        await forEachChild(own, async (child) => void (await visit(child.path, work)));
      return null;
    });
  }

  const { problems } = await withMounts(edges, (work) =>
    tryEach(step.files, ({ path }) => visit(path, work)),
  );
  if (problems.length === 0 && clock.elapsed() > endsAt)
    return { kind: 'busy', message: 'not all files are compared yet' };
  await wait(clock, hiddenMs);
  const done = [
    `joined ${counted(counts.joined, 'entry', 'entries')}`,
    ...(counts.deleted > 0 ? [`saved and deleted ${counted(counts.deleted, 'duplicate')}`] : []),
    ...(counts.renamed > 0
      ? [`kept ${counted(counts.renamed, 'other version')} (${renamed.join(', ')})`]
      : []),
  ];
  return conclude(done.join('; '), problems);
}

/** Calls `use` with the entry of the first earlier brick that has the name. The lookup gives it a gfid. */
async function withNamesake<T>(
  path: string,
  work: Work,
  use: (other: BrickCopy, isPartner: boolean) => Promise<T>,
): Promise<T | null> {
  const { holders = [], position } = work.step;
  const own = partsAt(work.graph, position);
  for (const earlier of holders.slice(0, holders.indexOf(position))) {
    const { client, subvolume } = partsAt(work.graph, earlier);
    const result = await withMounted(client, { path }, work, (other) => {
      if (isPending(other, `trusted.afr.${own.client}`)) leave(`${path} has a pending heal`);
      return isLinkFile(other) ? null : use(other, subvolume === own.subvolume);
    });
    if (result !== null) return result;
  }
  return null;
}

async function join(own: BrickCopy, other: BrickCopy, isPartner: boolean, work: Work): Promise<Outcome> {
  const gfid = gfidIn(own.attributes);
  if (gfid !== null)
    return hasGfid(other, gfid) ? 'joined' : leave(`${own.path} is two different entries of the volume`);
  const areDirectories = own.stats.isDirectory() && other.stats.isDirectory();
  // All names of a file share its gfid.
  const areLinkedAlike = !isPartner || own.stats.nlink === other.stats.nlink;
  const areAlike =
    haveSameAccess(own, other) && (areDirectories || (areLinkedAlike && (await haveSameContent(own, other))));
  if (!areAlike) return setAside(own, work);
  if (areDirectories || isPartner) return takeGfid(own, other, work);
  // A file belongs on one subvolume.
  await removeName(own, work.step.volume, work);
  return 'deleted';
}

/** A joined directory would keep only one owner, mode and ACL, and could expose the files of the other. */
function haveSameAccess(own: BrickCopy, other: BrickCopy): boolean {
  const fields = ['mode', 'uid', 'gid'] as const;
  return (
    fields.every((field) => own.stats[field] === other.stats[field]) &&
    attributesOfUsers(own) === attributesOfUsers(other)
  );
}

/** Reads all content. Times may differ. */
async function haveSameContent(own: BrickCopy, other: BrickCopy): Promise<boolean> {
  if (own.stats.rdev !== other.stats.rdev || own.stats.size !== other.stats.size) return false;
  if (own.stats.isSymbolicLink())
    return (await readlink(placeOf(own), 'hex')) === (await readlink(placeOf(other), 'hex'));
  if (!own.stats.isFile()) return true;
  const sizeBytes = Number(own.stats.size);
  if (realSizeOf(other) !== sizeBytes) return false;
  const offsets = Array.from({ length: Math.ceil(sizeBytes / chunkBytes) }, (_, at) => at * chunkBytes);
  return (await findOtherChunk(own, other, offsets, sizeBytes)) === null;
}

async function setAside(own: BrickCopy, work: Work): Promise<Outcome> {
  const path = nameOfVersion(own.path, work.step);
  const isThere = async (): Promise<boolean> => true;
  if ((await withEntry(own.root, path, isThere)) ?? (await withNamesake(path, work, isThere)))
    leave(`${own.path} differs from its namesake, and ${path} is taken`);
  await expectAllForeign(own, work);
  await withPlace(own.root, path, (place) => rename(placeOf(own), place));
  return 'renamed';
}

/** A mount with `--aux-gfid-mount` looks a name up with a chosen gfid when this attribute of its directory is set. */
async function takeGfid({ path }: BrickCopy, other: BrickCopy, work: Work): Promise<Outcome> {
  const { stdout } = await work.runCommand({
    file: 'getfattr',
    args: ['--absolute-names', '--only-values', '-n', 'glusterfs.gfid.string', other.pinned],
    timeoutMs: 20_000,
    maxOutputBytes: 1024,
  });
  const gfid = /^[0-9a-f-]{36}/.exec(stdout)?.[0] ?? leave(`the namesake of ${path} has no gfid`);
  const request = Buffer.from(pathBytes(`${gfid}\0${posix.basename(path)}\0`)).toString('hex');
  const root = await work.rootOf(partsAt(work.graph, work.step.position).client);
  await withEntry(root, posix.dirname(path), (parent) =>
    writeAttribute(parent, 'glusterfs.gfid.heal', request, work.runCommand),
  );
  const taken = await withCopy({ path }, work, ({ attributes }) => gfidIn(attributes));
  return taken === gfid ? 'joined' : leave(`${path} did not get the gfid of its namesake`);
}
