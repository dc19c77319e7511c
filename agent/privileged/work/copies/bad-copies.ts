// Deletes tampered and corrupt copies from a brick, so that they can be healed. The other bricks first check theirs on their own disks: a
// lookup through a mount would give a gfid to a tampered file, which then looks correct.
import { unlink } from 'node:fs/promises';
import { dirname } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import { describeError, errorCodeOf } from '../../../../shared/lib/errors.ts';
import type { LostEntry } from '../../../../shared/model/plan/repair-files.ts';
import { type DamagedFile, namedSigns } from '../../../../shared/model/report/damaged-files.ts';
import { countTree } from '../../brick/count-tree.ts';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { gfidIn, readAttributes } from '../../brick/entries/entry-attributes.ts';
import { isLinkFile } from '../../brick/entries/entry-parts.ts';
import { gfidLink, pathOfDirectory, pathsOfFile } from '../../brick/entries/gfid-paths.ts';
import { expectClosed } from '../../brick/entries/open-clients.ts';
import {
  forEachChild,
  isSameInode,
  type OpenEntry,
  placeOf,
  withEntry,
} from '../../brick/entries/open-entry.ts';
import { removeCopy } from '../../brick/entries/remove-copy.ts';
import { type SaveEdges, saveCopy } from '../../brick/entries/save-copy.ts';
import { judgeEntry, type LinkState } from '../../brick/judge-entry.ts';
import { identityIn, kindOfMode } from '../../brick/parse-entries.ts';
import { quarantine } from '../../brick/read-quarantine.ts';
import { partnersOf, subvolumesIn } from '../../gluster/parse-client-graph.ts';
import { type MountWork, withMounted, withMounts } from '../../mount/fresh-mounts.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import { isLinkPath } from '../scan/judge-entry.ts';
import type { Applied } from '../verb.ts';
import {
  conclude,
  type FileWork,
  isPending,
  leave,
  namesOf,
  tryEach,
  type WholeWork,
  withCopy,
} from './file-work.ts';
import { originOf, removeShards } from './shards.ts';

type Sign = DamagedFile['sign'];
type Judged = Pick<BrickCopy, 'root' | 'path' | 'stats' | 'attributes'>;

/** With these signs, a file may not belong to the volume at all. */
const maybeStray: readonly Sign[] = [...namedSigns, 'removed'];

export async function checkCopies(work: FileWork): Promise<Applied> {
  const { results, problems } = await tryEach(work.step.files, async (file) => {
    const found = await withCopy(file, work, async (copy) => {
      const sign = await signOf(copy, work);
      if (sign !== null) leave(`this copy is damaged too (${sign})`);
      return (await namesOf(copy))[0] ?? leave('GlusterFS has not recorded its name');
    });
    return found ?? (maybeStray.includes(file.sign) ? null : leave('this brick has no copy'));
  });
  return conclude(`found good copies of ${counted(results.length, 'file')}`, problems);
}

/** The discard finds these archives again, unless a copy has changed since. */
export async function saveBadCopies(work: WholeWork): Promise<Applied> {
  const open = await findOpen(work);
  if (open !== null) return { kind: 'busy', message: open };
  const inodes = new Set<bigint>();
  const { results, problems } = await tryEach(work.step.files, (file) =>
    withCopy(file, work, async (copy) => {
      if (inodes.has(copy.stats.ino) || (await signOf(copy, work)) !== file.sign) return null;
      inodes.add(copy.stats.ino);
      return saveCopy(copy, work.step.volume, { ...work, origin: originOfFile(file, work) });
    }),
  );
  return conclude(`saved ${counted(results.length, 'file')}`, problems);
}

export async function discardCopies(work: WholeWork): Promise<Applied> {
  const { step } = work;
  // A duplicate goes before its original, whose link in .glusterfs it could otherwise take over.
  const files = step.files.toSorted((a, b) => Number(b.sign === 'replaced') - Number(a.sign === 'replaced'));
  const open = await findOpen(work);
  if (open !== null) return { kind: 'busy', message: open };
  const { results, problems } = await withMounts(work, (mounted) =>
    tryEach(files, (file) => discard(file, mounted)),
  );
  const { kind, message } = conclude(`deleted ${counted(results.length, 'file')}`, problems);
  return { kind, message: [message, ...results].join('; saved ') };
}

export async function discardShards(work: WholeWork): Promise<Applied> {
  const { step, graph } = work;
  const { results, problems } = await withMounts(work, (mounted) =>
    tryEach(step.sharded ?? [], ({ gfid, group }) =>
      removeShards(gfid, step, { ...mounted, origin: originOf(partsAt(graph, step.position), group, work) }),
    ),
  );
  return conclude(`deleted the unused shards of ${counted(results.length, 'file')}`, problems);
}

/** Nothing is deleted before the step can end, because the heal only follows then. */
async function findOpen(work: FileWork): Promise<string | null> {
  for (const file of work.step.files) {
    try {
      await withCopy(file, work, (copy) => expectClosed(copy, work.runCommand));
    } catch (error) {
      // The discard reports all other problems.
      if (errorCodeOf(error) === 'conflict') return describeError(error);
    }
  }
  return null;
}

async function discard(file: DamagedFile, work: WholeWork & MountWork): Promise<string | null> {
  const { step } = work;
  const saved = await withCopy(file, work, async (copy) => {
    if ((await signOf(copy, work)) !== file.sign) return null;
    const [name = copy.path] = isLinkPath(copy.path) ? await pathsOfFile(copy.root, copy.attributes) : [];
    await expectNoSource(copy, file.sign, work);
    if (copy.stats.isDirectory()) await expectAllForeign(copy, work);
    const lost = step.lost?.find(({ path }) => path === file.path);
    const expectKept = () => (lost ? expectNoMore(copy, lost, work) : expectOtherCopies(copy, file, work));
    const origin = originOfFile(file, work);
    return `${name} as ${(await removeCopy(copy, step.volume, { ...work, origin, expectKept })).archive}`;
  });
  // The brick only deletes the entry of a file that it has in memory.
  if (file.sign === 'corrupt')
    await withEntry(step.path, `${quarantine}/${file.gfid}`, (entry) => unlink(placeOf(entry)));
  return saved;
}

function originOfFile(file: DamagedFile, work: WholeWork): NonNullable<SaveEdges['origin']> {
  const { step, graph } = work;
  const group = step.sharded?.find(({ path }) => path === file.path)?.group;
  return originOf(partsAt(graph, step.position), group, work);
}

async function expectNoMore(copy: BrickCopy, lost: LostEntry, { runCommand }: FileWork): Promise<void> {
  const now = copy.stats.isDirectory()
    ? await countTree(copy.root, copy.path, runCommand)
    : { files: lost.files, bytes: Number(copy.stats.size) };
  if (now === null || now.files > lost.files || now.bytes > lost.bytes)
    leave('it has grown since the preview');
}

/** The other bricks of the set must have it, or another subvolume its name. A directory of the same name says nothing about the files, nor does a link file. */
async function expectOtherCopies(
  copy: BrickCopy,
  { sign }: DamagedFile,
  work: WholeWork & MountWork,
): Promise<void> {
  const { graph, step } = work;
  const own = partsAt(graph, step.position);
  const isByName = namedSigns.includes(sign);
  const place = isByName ? { path: copy.path } : { path: null, gfid: gfidIn(copy.attributes) };
  const isCopy = (found: BrickCopy): boolean => !isLinkFile(found) || isLinkFile(copy);
  const has = async (part: string) => (await withMounted(part, place, work, isCopy)) === true;
  if (!copy.stats.isDirectory()) {
    const answers: boolean[] = [];
    for (const { client, isArbiter } of partnersOf(graph, own))
      if (!isArbiter) answers.push(await has(client));
    if (answers.length > 0 && answers.every(Boolean)) return;
    for (const set of isByName ? subvolumesIn(graph) : [])
      if (set !== own.subvolume && (await has(set))) return;
  }
  leave('this may be its only copy; run mortar repair again');
}

export async function signOf(copy: Judged, { hasTimes }: FileWork): Promise<Sign | null> {
  const { stats, attributes } = copy;
  if ('trusted.bit-rot.bad-file' in attributes) return 'corrupt';
  const inode = {
    ...kindOfMode(Number(stats.mode)),
    links: Number(stats.nlink),
    modifiedAt: Number(stats.mtimeMs),
  };
  const noted = identityIn(attributes);
  const identity = noted && { ...noted, link: await linkOf(copy, noted.gfid) };
  const asLink = isLinkPath(copy.path) ? judgeEntry({ ...inode, place: 'links' }, hasTimes) : null;
  return asLink ?? judgeEntry({ ...inode, place: 'names', identity }, hasTimes);
}

async function linkOf(copy: Judged, gfid: string): Promise<LinkState> {
  const state = await withEntry<LinkState>(copy.root, gfidLink(gfid), async ({ stats }) => {
    const isSame = copy.stats.isDirectory()
      ? (await pathOfDirectory(copy.root, gfid)) === copy.path
      : isSameInode(stats, copy.stats);
    return isSame ? 'same' : 'other';
  });
  return state ?? 'absent';
}

/** The copy may have writes that the others lack. And a heal from its directory would delete the name on the other bricks too. */
async function expectNoSource(copy: BrickCopy, sign: Sign, work: FileWork): Promise<void> {
  const own = partsAt(work.graph, work.step.position);
  const others = work.graph.bricks.filter((brick) => brick !== own && brick.subvolume === own.subvolume);
  const marks = others.map(({ client }) => `trusted.afr.${client}`);
  // This mark does not say which brick is outdated, and each write sets it if a fragment is corrupt.
  if (sign !== 'corrupt') marks.push('trusted.ec.dirty');
  const isSource = (entry: BrickCopy): boolean => marks.some((name) => isPending(entry, name));
  if (isSource(copy)) leave('it has changes that another brick may lack');
  for (const path of new Set([copy.path, ...(await pathsOfFile(copy.root, copy.attributes))].map(dirname)))
    if (await withCopy({ path }, work, isSource)) leave('its directory has a pending heal');
}

/** The other bricks have the files of a moved directory under paths that the heal would not look up. */
export async function expectAllForeign(entry: OpenEntry, work: FileWork): Promise<void> {
  if (gfidIn(await readAttributes(entry, work.runCommand)) !== null)
    leave(`${entry.path} was moved or copied from another place of the brick; undo that`);
  await forEachChild(entry, (child) => expectAllForeign(child, work));
}
