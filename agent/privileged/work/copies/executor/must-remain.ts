// No step destroys the only copy of anything, unless an operator has chosen that loss by name. What cannot be read counts as an only copy.
// Each change says what makes up for its loss, and this file proves that before every attempt.
import { fstatSync } from 'node:fs';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import type { LosingCopy } from '../../../../../shared/model/plan/copy-steps.ts';
import type { CopyChange, ShownCopy } from '../../../../../shared/model/plan/level-copies.ts';
import { describeEntry } from '../../../../../shared/model/report/heal-entries.ts';
import { gfidIn, isLinkFile } from '../../../brick/attributes.ts';
import { countFiles } from '../../../brick/count-files.ts';
import { contentVersion, type SavedCopy } from '../../../brick/entries/save-copy.ts';
import { type GraphBrick, partnersOf, subvolumesIn } from '../../../gluster/parse-client-graph.ts';
import { partsAt } from '../../../mount/volume-graph.ts';
import { asMoved, blames, type Copy, hasGfid, withMounted } from './copy.ts';
import { judgeMove, type MovedCopy } from './judge-move.ts';
import { leave, leaveOutdated } from './results.ts';
import type { Work } from './work.ts';

/** The most that may leave the volume with an entry. */
export interface Loss {
  readonly files?: number;
  readonly bytes?: number;
  readonly newestAt?: number;
}

export type Remainder =
  /** The fate keeps its content, and only changes its name or its marks. */
  | { readonly kind: 'itself' }
  /** The copy that the operator has chosen is on its brick, and is still the source of the heal. */
  | { readonly kind: 'chosen-copy'; readonly of: LosingCopy }
  /** Each brick still has what the operator has seen there. */
  | { readonly kind: 'witnesses'; readonly of: CopyChange }
  /** All other bricks of the set have it. One that is known by its name alone may also be on another subvolume. */
  | { readonly kind: 'other-copies'; readonly isByName: boolean }
  /** An open copy on another brick, which was found to be the same, is unchanged. */
  | { readonly kind: 'twin'; readonly twin: Copy }
  /** Another subvolume has the complete result of its move. */
  | { readonly kind: 'moved-copy'; readonly path: string; readonly old: MovedCopy }
  /** `make` copies it into the volume from its archive, or throws. */
  | { readonly kind: 'new-copy'; make(copy: Copy, archive: string): Promise<void> }
  /** An operator has chosen its loss, and it has not grown since. */
  | { readonly kind: 'chosen-loss'; readonly most: Loss }
  /** It is no file of the volume, because it has no name. */
  | { readonly kind: 'no-name' }
  /** It is a shard of a file that no brick has any more. */
  | { readonly kind: 'no-file'; readonly gfid: string };

/** Throws unless all `remainders` hold for `copy`, which is on the brick of the step. */
export async function expectRemaining(
  remainders: readonly Remainder[],
  copy: Copy,
  saved: SavedCopy | null,
  work: Work,
): Promise<void> {
  for (const remainder of remainders) await expectOne(remainder, copy, saved, work);
}

async function expectOne(
  remainder: Remainder,
  copy: Copy,
  saved: SavedCopy | null,
  work: Work,
): Promise<unknown> {
  switch (remainder.kind) {
    case 'itself':
      return saved === null || leave('this may be its only copy');
    case 'chosen-copy':
      return expectChosenCopy(remainder.of, work);
    case 'witnesses':
      return expectWitnesses(remainder.of, work);
    case 'other-copies':
      return (
        (await hasOtherCopies(copy, remainder.isByName, work)) ||
        leave('this may be its only copy; run mortar repair again')
      );
    case 'twin':
      return isUnchanged(remainder.twin) || leave('its namesake has just changed');
    case 'moved-copy':
      return (
        (await verdictOnMove(remainder.path, remainder.old, work)) === 'delete' ||
        leave('its new copy has just changed')
      );
    case 'new-copy':
      return remainder.make(copy, saved?.archive ?? leave('its content is not saved'));
    case 'chosen-loss':
      return isWithin(remainder.most, copy) || leave('it has grown since the preview', 'outdated');
    case 'no-name':
      return fstatSync(copy.descriptor).nlink === 1 || leaveOutdated(`${copy.path} has got a name`);
    case 'no-file':
      return !(await isOnAnyBrick(remainder.gfid, work)) || leave('a brick has its file again');
  }
}

export async function expectChosenCopy(losing: LosingCopy, work: Work): Promise<void> {
  const { gfid, path, loses, kept } = losing;
  if (kept === undefined)
    throw new MortarError('order-refused', 'the step does not name the copy that is to be kept');
  const isKept = (found: Copy): boolean =>
    !isLinkFile(found) &&
    (kept.sizeBytes === null || kept.sizeBytes === found.status.size) &&
    (!kept.blamesLoser || blames(found, work.own)) &&
    hasGfid(found, kept.gfid);
  const place = loses.kind === 'content' ? { gfid } : { path };
  const keeper = work.graph.bricks.find(({ spec, isArbiter }) => spec === kept.brick && !isArbiter);
  if (keeper !== undefined && (await withMounted(keeper.client, place, work, isKept))) return;
  leaveOutdated(
    `the copy of ${describeEntry(losing)} that was to be kept on ${kept.brick} is gone or has changed`,
  );
}

export async function expectWitnesses(change: CopyChange, work: Work): Promise<void> {
  const brick = await findChanged(change, work);
  if (brick !== null) leave(`it has changed on ${brick.spec} since the preview`, 'outdated');
}

/** The first brick, that of the step included, whose copy is not as the operator has seen it; null if there is none. */
export async function findChanged(change: CopyChange, work: Work): Promise<GraphBrick | null> {
  const { path, shown, fate, witnesses } = change;
  const others = witnesses.map((each) => ({ brick: partsAt(work.graph, each.position), seen: each.shown }));
  for (const { brick, seen } of [{ brick: work.own, seen: shown }, ...others]) {
    const { gfid } = seen ?? shown;
    const place = seen === null && fate.kind === 'remove' ? { path } : { gfid };
    const isSame = await withMounted(brick.client, place, work, (copy) =>
      seen === null
        ? isLinkFile(copy)
        : isAsShown(copy, seen) && (!isLinkFile(copy) || gfid === shown.gfid || hasTarget(path, gfid, work)),
    );
    if (!(isSame ?? seen === null)) return brick;
  }
  return null;
}

/** Times pass through several conversions. */
const timeErrorMs = 2;

/** The time of a directory changes with the repair of its names. */
export function isUnwritten({ stats, status }: Copy, shown: ShownCopy): boolean {
  return (
    !stats.isFile() || (status.size === shown.size && Math.abs(status.mtimeMs - shown.mtime) <= timeErrorMs)
  );
}

function isAsShown(copy: Copy, shown: ShownCopy): boolean {
  const { mode, uid, gid } = copy.stats;
  return (
    isUnwritten(copy, shown) &&
    Number(mode & 0o7777n) === shown.mode &&
    Number(uid) === shown.uid &&
    Number(gid) === shown.gid
  );
}

/** Whether a link file leads to a file. */
async function hasTarget(path: string, gfid: string, work: Work): Promise<boolean> {
  const isTarget = (copy: Copy): boolean => hasGfid(copy, gfid) && !isLinkFile(copy);
  for (const { client, isArbiter } of work.graph.bricks)
    if (!isArbiter && (await withMounted(client, { path }, work, isTarget))) return true;
  return false;
}

/** A directory of the same name says nothing about the files, nor does a link file. */
async function hasOtherCopies(copy: Copy, isByName: boolean, work: Work): Promise<boolean> {
  const { graph, own } = work;
  if (copy.stats.isDirectory()) return false;
  const place = isByName ? { path: copy.path } : { gfid: gfidIn(copy.attributes) };
  const isCopy = (found: Copy): boolean => !isLinkFile(found) || isLinkFile(copy);
  const has = async (part: string) => (await withMounted(part, place, work, isCopy)) === true;
  const answers: boolean[] = [];
  for (const { client, isArbiter } of partnersOf(graph, own)) if (!isArbiter) answers.push(await has(client));
  if (answers.length > 0 && answers.every(Boolean)) return true;
  for (const set of isByName ? subvolumesIn(graph) : [])
    if (set !== own.subvolume && (await has(set))) return true;
  return false;
}

function isUnchanged({ descriptor, stats }: Copy): boolean {
  const now = fstatSync(descriptor, { bigint: true });
  return now.nlink > 0n && contentVersion(now) === contentVersion(stats);
}

/** What becomes of the `old` copy of a half-moved file. It must be read first, so that a write to both cannot make it look newer. */
export async function verdictOnMove(path: string, old: MovedCopy, work: Work): Promise<'keep' | 'delete'> {
  const others: (MovedCopy | null)[] = [];
  const namesakes: (MovedCopy | null)[] = [];
  for (const set of subvolumesIn(work.graph).filter((each) => each !== work.own.subvolume)) {
    others.push(await withMounted(set, { gfid: old.gfid }, work, asMoved));
    namesakes.push(await withMounted(set, { path }, work, asMoved));
  }
  const isThere = (copy: MovedCopy | null) => copy !== null;
  const verdict = judgeMove(old, others.filter(isThere), namesakes.filter(isThere));
  return typeof verdict === 'object' ? leave(`${verdict.doubt}, so compare the copies`) : verdict;
}

/** Less is no problem: an interrupted discard leaves a part. */
export function isWithin(most: Loss, { root, path, stats, status }: Copy): boolean {
  const now = stats.isDirectory()
    ? countFiles(root, path)
    : { files: 0, bytes: status.size, newestAt: status.mtimeMs };
  return (
    now !== null &&
    (['files', 'bytes', 'newestAt'] as const).every((key) => now[key] <= (most[key] ?? Infinity))
  );
}

export async function isOnAnyBrick(gfid: string, work: Work): Promise<boolean> {
  // A set would hide a copy that only one of its bricks has.
  for (const { client } of work.graph.bricks)
    if (await withMounted(client, { gfid }, work, () => true)) return true;
  return false;
}
