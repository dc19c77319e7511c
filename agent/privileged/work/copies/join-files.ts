// Prepares the adoption of foreign entries that several bricks have, as after a copy with rsync. Each brick in turn compares its entries
// with those of the bricks before it. Entries that are alike get one gfid, and all others a free name, so every version stays.
// Only single bricks are mounted: a lookup in a set would give one gfid to different files, and the larger would overwrite the other.
import { readlink } from 'node:fs/promises';
import { posix } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import { pathBytes } from '../../../../shared/lib/path-text.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { nameOfVersion, type RepairFiles } from '../../../../shared/model/plan/repair-files.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import { attribute, gfidIn, isLinkFile, realSizeOf } from '../../brick/attributes.ts';
import { forEachChild, placeOf, withEntry } from '../../brick/entries/open-entry.ts';
import { contentVersion } from '../../brick/entries/save-copy.ts';
import { setAttribute } from '../../brick/system-calls.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import type { Applied } from '../verb.ts';
import { expectAllForeign } from './bad-copies.ts';
import { changeCopies } from './executor/change-copies.ts';
import { findOtherChunk, metadataOf, offsetsOf } from './executor/compare-copies.ts';
import { atPath, blames, type Copy, gfidOf, hasGfid, withMounted, withOwn } from './executor/copy.ts';
import type { Fate } from './executor/fates.ts';
import type { Remainder } from './executor/must-remain.ts';
import { conclude, expectDone, leave, leftOf, tryEach } from './executor/results.ts';
import type { Work } from './executor/work.ts';

type JoinWork = Work & { readonly step: RepairFiles };
type Outcome = 'joined' | 'deleted' | 'renamed';

/** Then the order is repeated, and skips what has a gfid. */
const patienceMs = 5 * minuteMs;
/** A brick hides an entry without a gfid for a second after its last change. */
const hiddenMs = 2_000;
const mostNamed = 10;

export async function joinFiles(step: RepairFiles, edges: Work): Promise<Applied> {
  const work = { ...edges, step };
  const { clock } = work;
  const endsAt = clock.elapsed() + patienceMs;
  const counts = { joined: 0, deleted: 0, renamed: 0 };
  const renamed: string[] = [];

  async function visit(path: string): Promise<null> {
    if (clock.elapsed() > endsAt) return null;
    return withOwn(atPath(path), work, async (own) => {
      const isForeign = gfidIn(own.attributes) === null;
      // Another name may have given it its gfid.
      if (!isForeign && !own.stats.isDirectory() && own.stats.nlink <= 2n) return null;
      const outcome = await withNamesake(path, work, (other, isPartner) => join(own, other, isPartner, work));
      if (outcome !== null && isForeign) counts[outcome] += 1;
      if (outcome === 'renamed' && renamed.length < mostNamed) renamed.push(nameOfVersion(path, step));
      if (outcome === 'joined') await forEachChild(own, async (child) => void (await visit(child.path)));
      return null;
    });
  }

  const results = await tryEach(step.files, ({ path }) => visit(path));
  if (leftOf(results).length === 0 && clock.elapsed() > endsAt)
    return { kind: 'busy', message: 'not all files are compared yet' };
  await wait(clock, hiddenMs);
  const done = [
    `joined ${counted(counts.joined, 'entry', 'entries')}`,
    ...(counts.deleted > 0 ? [`saved and deleted ${counted(counts.deleted, 'duplicate')}`] : []),
    ...(counts.renamed > 0
      ? [`kept ${counted(counts.renamed, 'other version')} (${renamed.join(', ')})`]
      : []),
  ];
  return conclude(done.join('; '), results);
}

/** Calls `use` with the entry of the first earlier brick that has the name. The lookup gives it a gfid. */
async function withNamesake<T>(
  path: string,
  work: JoinWork,
  use: (other: Copy, isPartner: boolean) => Promise<T>,
): Promise<T | null> {
  const { holders = [], position } = work.step;
  const { own } = work;
  for (const earlier of holders.slice(0, holders.indexOf(position))) {
    const { client, subvolume } = partsAt(work.graph, earlier);
    const result = await withMounted(client, { path }, work, (other) => {
      if (blames(other, own)) leave(`${path} has a pending heal`);
      return isLinkFile(other) ? null : use(other, subvolume === own.subvolume);
    });
    if (result !== null) return result;
  }
  return null;
}

async function join(own: Copy, other: Copy, isPartner: boolean, work: JoinWork): Promise<Outcome> {
  const gfid = gfidIn(own.attributes);
  if (gfid !== null)
    return hasGfid(other, gfid) ? 'joined' : leave(`${own.path} is two different entries of the volume`);
  const areDirectories = own.stats.isDirectory() && other.stats.isDirectory();
  // All names of a file share its gfid.
  const areLinkedAlike = !isPartner || own.stats.nlink === other.stats.nlink;
  // A joined directory would keep only one owner, mode and ACL, and could expose the files of the other.
  const areAlike =
    metadataOf(own) === metadataOf(other) &&
    (areDirectories || (areLinkedAlike && (await haveSameContent(own, other))));
  if (!areAlike) return setAside(own, work);
  if (areDirectories || isPartner) return takeGfid(own, other, work);
  // A file belongs on one subvolume.
  await carryOut(own, { kind: 'remove', names: 'one' }, { kind: 'twin', twin: other }, work);
  return 'deleted';
}

/** Reads all content. Times may differ. */
async function haveSameContent(own: Copy, other: Copy): Promise<boolean> {
  if (own.stats.rdev !== other.stats.rdev || own.stats.size !== other.stats.size) return false;
  if (own.stats.isSymbolicLink())
    return (await readlink(placeOf(own), 'hex')) === (await readlink(placeOf(other), 'hex'));
  if (!own.stats.isFile()) return true;
  const sizeBytes = Number(own.stats.size);
  if (realSizeOf(other) !== sizeBytes) return false;
  return (await findOtherChunk(own, other, offsetsOf(sizeBytes), sizeBytes)) === null;
}

async function setAside(own: Copy, work: JoinWork): Promise<Outcome> {
  const path = nameOfVersion(own.path, work.step);
  const isThere = async (): Promise<boolean> => true;
  if ((await withEntry(own.root, path, isThere)) ?? (await withNamesake(path, work, isThere)))
    leave(`${own.path} differs from its namesake, and ${path} is taken`);
  await expectAllForeign(own);
  await carryOut(own, { kind: 'set-aside', to: path }, { kind: 'itself' }, work);
  return 'renamed';
}

/** Only for the state of `own` that was compared. */
async function carryOut(own: Copy, fate: Fate, remainder: Remainder, work: Work): Promise<void> {
  const { path } = own;
  const hasChanged = (): never => leave(`${path} has just changed; stop the programs that use it`);
  const isDue = ({ stats }: Copy) => contentVersion(stats) === contentVersion(own.stats) || hasChanged();
  const target = { path, place: atPath(path), isDue, ifMissing: hasChanged };
  expectDone(await changeCopies([{ ...target, fate, mustRemain: [remainder] }], work));
}

/** A mount with `--aux-gfid-mount` looks a name up with a chosen gfid when this attribute of its directory is set. */
async function takeGfid({ path }: Copy, other: Copy, work: JoinWork): Promise<Outcome> {
  const gfid = gfidOf(other);
  const request = Buffer.from(pathBytes(`${gfid}\0${posix.basename(path)}\0`)).toString('hex');
  const root = await work.rootOf(work.own.client);
  await withEntry(root, posix.dirname(path), async ({ descriptor }) =>
    setAttribute(descriptor, attribute.gfidHeal, request),
  );
  const taken = await withOwn(atPath(path), work, ({ attributes }) => gfidIn(attributes));
  return taken === gfid ? 'joined' : leave(`${path} did not get the gfid of its namesake`);
}
