// Deletes tampered and corrupt copies from a brick, and heals them from another one. The other bricks first check theirs on their own
// disks: a lookup through a mount would give a gfid to a tampered file, which then looks correct.
import { unlink } from 'node:fs/promises';
import { dirname } from 'node:path';
import { present } from '../../../../shared/lib/assert.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { RepairFiles } from '../../../../shared/model/plan/repair-files.ts';
import { type DamagedFile, namedSigns } from '../../../../shared/model/report/damaged-files.ts';
import { attribute, gfidIn, isFragment, isPending } from '../../brick/attributes.ts';
import { forEachChild, type OpenEntry, placeOf, withEntry } from '../../brick/entries/open-entry.ts';
import { isDirectory } from '../../brick/entry.ts';
import { gfidLink, isLinkPath } from '../../brick/handles.ts';
import { bookkeepingPaths } from '../../brick/own-entries.ts';
import { type GraphBrick, partnersOf } from '../../gluster/parse-client-graph.ts';
import { withoutQuorum } from '../../mount/fresh-mounts.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import { judgeHandle, judgeName, type LinkState } from '../scan/judge-entry.ts';
import type { Applied } from '../verb.ts';
import { type Change, changeCopies, findOpen, saveCopies, type Target } from './executor/change-copies.ts';
import { createComparer } from './executor/compare-copies.ts';
import {
  asCopy,
  atPath,
  blames,
  type Copy,
  isHandledAt,
  namesOf,
  type Place,
  recordedPaths,
  withOwn,
} from './executor/copy.ts';
import { type Healing, healCopies, lookUpInSet } from './executor/heal-copies.ts';
import { proveCopies, proveListed } from './executor/prove-files.ts';
import { conclude, expectDone, leave, leftOf, type Result, tryEach, valuesOf } from './executor/results.ts';
import type { Work } from './executor/work.ts';
import { removeShards } from './shards.ts';

type Sign = DamagedFile['sign'];
type Judged = Pick<Copy, 'root' | 'path' | 'status' | 'attributes'>;

/** With these signs, a file may not belong to the volume at all. */
const maybeStray: readonly Sign[] = [...namedSigns, 'removed'];
/** The coordinator repeats the order twelve times, which is enough to heal the largest file that can be saved. */
const patienceMs = minuteMs;

export async function checkCopies({ files }: RepairFiles, work: Work): Promise<Applied> {
  const results = await tryEach(files, async (file) => {
    const found = await withOwn(placeOfFile(file), work, async (copy) => {
      const sign = await signOf(copy, work);
      if (sign !== null) leave(`this copy is damaged too (${sign})`);
      return (await namesOf(copy))[0] ?? leave('GlusterFS has not recorded its name');
    });
    return found ?? (maybeStray.includes(file.sign) ? null : leave('this brick has no copy'));
  });
  return conclude(`found good copies of ${counted(valuesOf(results).length, 'file')}`, results);
}

/** The discard finds these archives again, unless a copy has changed since. */
export async function saveBadCopies(step: RepairFiles, work: Work): Promise<Applied> {
  const inodes = new Set<bigint>();
  const savings = step.files.map((file) => ({
    ...targetOf(file, step),
    isOfContent: true,
    async isDue(copy: Copy) {
      const isDue = !inodes.has(copy.stats.ino) && (await signOf(copy, work)) === file.sign;
      if (isDue) inodes.add(copy.stats.ino);
      return isDue;
    },
  }));
  const busy = whileOpen(await findOpen(savings, work));
  if (busy !== null) return busy;
  const results = await saveCopies(savings, work);
  return conclude(`saved ${counted(valuesOf(results).length, 'file')}`, results);
}

export async function discardBadCopies(step: RepairFiles, work: Work): Promise<Applied> {
  // A duplicate goes before its original, whose handle it could otherwise take over.
  const files = step.files.toSorted((a, b) => Number(b.sign === 'replaced') - Number(a.sign === 'replaced'));
  const busy = whileOpen(
    await findOpen(
      files.map((file) => targetOf(file, step)),
      work,
    ),
  );
  if (busy !== null) return busy;
  const results = await tryEach(files, async (file) => {
    const [saved] = expectDone(await changeCopies([changeOf(file, step, work)], work));
    // The brick only deletes the entry of a file that it has in memory.
    if (file.sign === 'corrupt')
      await withEntry(work.brick, `${bookkeepingPaths.quarantine}/${file.gfid}`, (entry) =>
        unlink(placeOf(entry)),
      );
    return saved === undefined ? null : `${saved.name} as ${saved.savedAs}`;
  });
  const deleted = valuesOf(results);
  const { kind, message } = conclude(`deleted ${counted(deleted.length, 'file')}`, results);
  return { kind, message: [message, ...deleted].join('; saved ') };
}

export async function discardShards({ sharded = [] }: RepairFiles, work: Work): Promise<Applied> {
  const results = await tryEach(sharded, (file) => removeShards(file, work));
  return conclude(`deleted the unused shards of ${counted(valuesOf(results).length, 'file')}`, results);
}

/** For the copies that the partner has discarded. The names come from this brick, which still has them wherever that one was interrupted. */
export async function healBadCopies(step: RepairFiles, work: Work): Promise<Applied> {
  const comparer = createComparer(work.clock);
  const partner = partsAt(work.graph, present(step.partner, 'a partner').position);
  const names = new Set<string>();
  // A lookup would bring a foreign file of this brick into the volume.
  const namesToHeal = (copy: Copy) => (gfidIn(copy.attributes) === null ? [] : namesOf(copy));
  for (const file of step.files)
    for (const name of (await withOwn(placeOfFile(file), work, namesToHeal)) ?? []) names.add(name);
  let unstarted: string | undefined;
  const healing: Healing<{ path: string }> = {
    endsAt: work.clock.elapsed() + patienceMs,
    async start(waiting) {
      // The directories may have been deleted with the files.
      const paths = new Set(['.', ...waiting.flatMap(({ path }) => withParents(path))]);
      for (const path of paths) await expectKnown(path, work);
      await lookUpInSet([...paths], partner.isArbiter ? [withoutQuorum(partner.subvolume)] : [], work);
      unstarted = (await work.requestHeal())?.message;
    },
    judge: async ({ path }) => ((await isUnhealed(path, partner, work)) ? 'healing' : 'healed'),
  };
  const healed = await healCopies(
    [...names].map((path) => ({ path })),
    healing,
    work,
  );
  const late = leftOf(healed, 'late').map(({ file }) => file.path);
  if (late.length > 0) return { kind: 'busy', message: unstarted ?? `not healed yet: ${late.join(', ')}` };
  expectDone(healed);
  // Another subvolume has these, unless they have left the volume.
  const others = step.files.map(({ path }) => path).filter((path) => !names.has(path));
  const isLost = (path: string): boolean => step.lost?.some((lost) => lost.path === path) === true;
  const proved = [
    ...(await proveCopies([...names], [partner], comparer, work)),
    ...(await work.withNewMounts((mounts) => proveListed(others, isLost, mounts))),
  ];
  return conclude(`healed ${counted(names.size, 'file')}; ${comparer.describe()}`, proved);
}

export function placeOfFile({ path, gfid }: DamagedFile): Place {
  return atPath(gfid === undefined ? path : gfidLink(gfid));
}

function targetOf(file: DamagedFile, { sharded }: RepairFiles): Target {
  const group = sharded?.find(({ path }) => path === file.path)?.group;
  return { path: file.path, place: placeOfFile(file), group };
}

function changeOf(file: DamagedFile, step: RepairFiles, work: Work): Change {
  const lost = step.lost?.find(({ path }) => path === file.path);
  return {
    ...targetOf(file, step),
    async isDue(copy) {
      if ((await signOf(copy, work)) !== file.sign) return false;
      await expectNoSource(copy, file.sign, work);
      if (copy.stats.isDirectory()) await expectAllForeign(copy);
      return true;
    },
    fate: { kind: 'remove', names: 'all' },
    mustRemain: [
      lost
        ? { kind: 'chosen-loss', most: lost }
        : { kind: 'other-copies', isByName: namedSigns.includes(file.sign) },
    ],
  };
}

/** Nothing is deleted before the step can end, because the heal only follows then. The discard reports all other problems. */
function whileOpen(results: readonly Result[]): Applied | null {
  const [open] = leftOf(results, 'open');
  return open === undefined ? null : { kind: 'busy', message: describeError(open.error) };
}

export async function signOf(copy: Judged, { hasTimes }: Work): Promise<Sign | null> {
  if (attribute.badFile in copy.attributes) return 'corrupt';
  return (isLinkPath(copy.path) ? judgeHandle(copy) : null) ?? judgeName(copy, await linkOf(copy), hasTimes);
}

async function linkOf(copy: Judged): Promise<LinkState> {
  const gfid = gfidIn(copy.attributes);
  if (gfid === null) return 'absent';
  const isSame = await withEntry(copy.root, gfidLink(gfid), async ({ stats }) =>
    isDirectory(copy) ? isHandledAt(copy, gfid) : Number(stats.ino) === copy.status.inode,
  );
  if (isSame === null) return 'absent';
  return isSame ? 'same' : 'other';
}

/** The copy may have writes that the others lack. And a heal from its directory would delete the name on the other bricks too. */
async function expectNoSource(copy: Copy, sign: Sign, work: Work): Promise<void> {
  const isSource = (entry: Copy): boolean =>
    partnersOf(work.graph, work.own).some((partner) => blames(entry, partner)) ||
    // This mark does not say which brick is outdated, and each write sets it if a fragment is corrupt.
    (sign !== 'corrupt' && isPending(entry.attributes, attribute.fragmentDirty));
  if (isSource(copy)) leave('it has changes that another brick may lack');
  for (const path of new Set([copy.path, ...recordedPaths(copy)].map(dirname)))
    if (await withOwn(atPath(path), work, isSource)) leave('its directory has a pending heal');
}

/** The other bricks have the files of a moved directory under paths that the heal would not look up. */
export async function expectAllForeign(entry: OpenEntry): Promise<void> {
  if (gfidIn(asCopy(entry).attributes) !== null)
    leave(`${entry.path} was moved or copied from another place of the brick; undo that`);
  await forEachChild(entry, expectAllForeign);
}

function withParents(path: string): string[] {
  return path.split('/').map((_, at, names) => names.slice(0, at + 1).join('/'));
}

/** Its lookup would bring a foreign directory into the volume. */
async function expectKnown(path: string, work: Work): Promise<void> {
  if (await withOwn(atPath(path), work, ({ attributes }) => gfidIn(attributes) === null))
    leave(`${path} has no gfid`);
}

async function isUnhealed(path: string, partner: GraphBrick, work: Work): Promise<boolean> {
  const root = await work.rootOf(partner.client);
  // A copy that is being created can give any error.
  const size = await withEntry(root, path, async ({ stats }) => stats.size).catch(() => null);
  const differs = (own: Copy) =>
    isFragment(own) ? size !== own.stats.size : size === null || blames(own, partner);
  return (await withOwn(atPath(path), work, differs)) === true;
}
