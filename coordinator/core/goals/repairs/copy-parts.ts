// What the repairs of split-brain and stuck heals share: which entries a plan covers, its steps, and the proof of its success.
import { compareText } from '../../../../shared/lib/compare-text.ts';
import { pathBytes, pathText } from '../../../../shared/lib/path-text.ts';
import { isSameJson } from '../../../../shared/lib/same-json.ts';
import { atTime } from '../../../../shared/lib/time.ts';
import {
  type ChosenFile,
  type LosingCopy,
  mostEntriesPerPlan,
} from '../../../../shared/model/plan/copy-steps.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import {
  type Copy,
  describeEntry,
  type EntryName,
  entryKey,
  firstEntries,
  realBytesOf,
} from '../../../../shared/model/report/heal-entries.ts';
import { type HealReason, healReasons } from '../../../../shared/model/report/heal-reasons.ts';
import { bricksOf, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import { listBricks } from '../../cluster/wording.ts';
import type { PlanFor } from '../../plans/goal-rule.ts';
import { inspectionOf } from '../../redundancy/heals/compared-entries.ts';
import { setAt, whyCopiesNeeded } from '../../redundancy/heals/copies-needed.ts';
import { waitingEntries } from '../../redundancy/heals/waiting-entries.ts';
import type { Draft, NoDraft, Repair, RepairContext } from './repair.ts';
import { draftForVolume, proofInVolume, type VolumeRepairContext } from './volume-parts.ts';

export interface Loser {
  readonly member: ClusterBrick;
  readonly copy: LosingCopy;
}

/** What a plan does about one file. */
export interface Settlement extends EntryName {
  readonly losers: readonly Loser[];
  /** The parts that complete the saved copy, and stay in the volume. */
  readonly alsoSaved: readonly Loser[];
  /** The names that a brick will lack. */
  readonly lookups: readonly string[];
  readonly chosen: readonly ChosenFile[];
}

export function copyRepair(
  own: Pick<Repair, 'summary' | 'choices'>,
  write: (context: VolumeRepairContext) => Draft | NoDraft,
): Repair {
  const draft = draftForVolume(write);
  return {
    ...own,
    steps: ['save-copies', 'discard-copies', 'heal-entries'],
    passesPlans: true,
    draft,
    holds: (plan, context) => holds(plan, context, draft),
    whyUnsure: proofInVolume(whyNotCompared),
    // More entries can be found at any time.
    isPartial: () => true,
    whyNotEnded: proofInVolume(whyNotSettled),
  };
}

/** As `describeEntry` shows the path that an operator has typed. */
export function typedPath(typed: string): string {
  return pathText(pathBytes(typed)).replace(/^(?!\/|<gfid:)/, '/');
}

/** The entries that are at or below the `paths` that an operator has typed, or have a part there, or all. A text is the refusal of a path without any. */
export function selectEntries<T extends EntryName>(
  entries: readonly T[],
  paths: readonly string[] | undefined,
  partsOf: (entry: T) => readonly EntryName[] = () => [],
): readonly T[] | string {
  if (paths === undefined) return entries;
  const selected = new Set<T>();
  for (const typed of paths) {
    const wanted = typedPath(typed);
    const isDirectory = wanted.endsWith('/') && wanted !== '/';
    const found = entries.filter((entry) =>
      [entry, ...partsOf(entry)]
        .map(describeEntry)
        .some((path) => (isDirectory ? path.startsWith(wanted) : path === wanted)),
    );
    if (found.length === 0)
      return `the finding has no entry ${wanted}; use a path as "mortar volume heals" shows it, or a directory with a final "/"`;
    for (const entry of found) selected.add(entry);
  }
  return [...selected];
}

/** Those that fit into one plan, by path. */
export function batchOf<T extends EntryName>(entries: readonly T[]): T[] {
  return firstEntries(entries, mostEntriesPerPlan).sort((a, b) => compareText(entryKey(a), entryKey(b)));
}

/** The first files whose parts all fit into the steps. */
export function fitIntoPlan<T extends Settlement>(settlements: readonly T[]): T[] {
  const loads = new Map<unknown, number>();
  return settlements.filter(({ losers, alsoSaved, lookups, chosen }) => {
    // The lists of the last step count like one more brick.
    const keys = [
      ...[...losers, ...alsoSaved].map(({ member }) => member),
      ...lookups.map(() => 'lookups'),
      ...chosen.map(() => 'chosen'),
    ];
    const sums = [...Map.groupBy(keys, (key) => key)].map(
      ([key, { length }]) => [key, (loads.get(key) ?? 0) + length] as const,
    );
    const fits = sums.every(([, sum]) => sum <= mostEntriesPerPlan);
    if (fits) for (const [key, sum] of sums) loads.set(key, sum);
    return fits;
  });
}

/** `total` counts the files of the finding. */
export function draftSettlements(
  { volume, on }: VolumeRepairContext,
  settlements: readonly Settlement[],
  total: number,
): Draft {
  const placesOf = (parts: readonly Loser[]) =>
    bricksOf(volume).flatMap((member, position) => {
      const copies = parts.filter((part) => part.member === member).map(({ copy }) => copy);
      return copies.length > 0 && member.server
        ? [{ ...on, server: member.server.name, path: member.brick.path, position, copies }]
        : [];
    });
  const isOfShards = ({ copy }: Loser): boolean => copy.loses.kind === 'shards';
  const losers = settlements.flatMap((each) => each.losers);
  const saved = [...losers, ...settlements.flatMap(({ alsoSaved }) => alsoSaved)].filter(
    (part) => !(isOfShards(part) && part.member.brick.isArbiter),
  );
  // Shards follow when no brick has their file any more.
  const places = [
    ...placesOf(losers.filter((part) => !isOfShards(part))),
    ...placesOf(losers.filter(isOfShards)),
  ];
  const server = places[0]?.server ?? bricksOf(volume).find(inspectionOf)?.server?.name ?? on.server;
  const steps: Step[] = [
    ...placesOf(saved).map((place) => ({ kind: 'save-copies' as const, ...place })),
    ...places.map((place) => ({ kind: 'discard-copies' as const, ...place })),
    {
      kind: 'heal-entries',
      ...on,
      server,
      paths: settlements.flatMap(({ lookups }) => lookups),
      chosen: settlements.flatMap(({ chosen }) => chosen),
    },
  ];
  const part = `this plan repairs ${settlements.length} of ${total} entries; repeat the repair for the others`;
  return {
    steps,
    reasons: settlements.length < total ? [part] : [],
    obstacles: places.flatMap((place) => whyCopiesNeeded(volume, place) ?? []),
  };
}

export function losingCopy(
  { gfid, path }: EntryName,
  copy: Copy | null,
  loses: LosingCopy['loses'],
): LosingCopy {
  const shown =
    copy === null || copy.type === 'directory'
      ? null
      : { sizeBytes: copy.sizeBytes, modifiedAt: copy.modifiedAt };
  return { gfid: copy?.gfid ?? gfid, path, shown, loses };
}

export const copyColumns: readonly string[] = ['Type', 'Size', 'Modified', 'Owner', 'Mode'];

export function copyCells(copy: Copy | null): string[] {
  if (copy === null) return copyColumns.map(() => '-');
  const { type, modifiedAt, uid, gid, mode } = copy;
  // Rounded sizes would hide most differences.
  const size = type === 'directory' ? '-' : `${realBytesOf(copy)} B`;
  return [type, size, atTime(modifiedAt), `${uid}:${gid}`, mode.toString(8).padStart(4, '0')];
}

/** Entries that were found later do not spoil a plan. */
function holds(plan: PlanFor<'repair'>, context: RepairContext, draft: Repair['draft']): boolean {
  const again = draft({ ...context, choices: { ...context.choices, paths: pathsIn(plan) } });
  return 'steps' in again && isSameJson(again.steps, plan.steps);
}

function pathsIn({ steps }: PlanFor<'repair'>): string[] {
  const paths = steps.flatMap((step) => {
    if (step.kind === 'discard-copies')
      return step.copies.filter(({ loses }) => loses.kind !== 'shards').map(describeEntry);
    return step.kind === 'heal-entries' ? step.paths.map((path) => `/${path}`) : [];
  });
  return [...new Set(paths)];
}

/** A change of its directory, or a late inspection, hides a fault for a moment. */
function whyNotCompared(volume: ClusterVolume, plan: PlanFor<'repair'>): string | null {
  const paths = new Set(pathsIn(plan));
  const open = waitingEntries(volume).find(
    (entry) => entry.reason === 'not-compared' && paths.has(describeEntry(entry)),
  );
  return open === undefined ? null : `${describeEntry(open)}: ${healReasons[open.reason]}`;
}

/** The heal itself can take hours, like any other. */
const ordinaryReasons: readonly HealReason[] = ['queued', 'directory-first', 'holds-split', 'deleted'];

function whyNotSettled(volume: ClusterVolume, plan: PlanFor<'repair'>): string | null {
  const changed = plan.steps.flatMap((step) => (step.kind === 'discard-copies' ? setAt(volume, step) : []));
  const unseen = [...new Set(changed.length > 0 ? changed : bricksOf(volume))].filter(
    (member) =>
      member.isUp !== true || (member.seen?.pendingHeals !== 0 && inspectionOf(member) === undefined),
  );
  if (unseen.length > 0) return `the pending heals of ${listBricks(unseen)} are unknown`;
  const paths = new Set(pathsIn(plan));
  const left = waitingEntries(volume).find(
    (entry) => paths.has(describeEntry(entry)) && !ordinaryReasons.includes(entry.reason),
  );
  return left === undefined ? null : `${describeEntry(left)}: ${healReasons[left.reason]}`;
}
