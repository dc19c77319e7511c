// What the judge excuses: only a loss that an approved plan has named, and the harm of a hazard of GlusterFS. PURE.
import type { Change } from './change.ts';
import { type Attempt, expectationOf } from './file-record.ts';
import type { Problem } from './judge-files.ts';

/** A plan for the volume that has started. Times are in ms since 1970. */
export interface StartedPlan {
  readonly startedAt: number;
  /** Infinity while it runs. */
  readonly endedAt: number;
  readonly risks: readonly string[];
  /** The names of files, bricks or disks whose loss it has named. */
  readonly losses: readonly string[];
}

/** The time from a fault until the cluster is whole again. */
export interface Trouble {
  readonly from: number;
  to: number;
  /** How often bricks were down or cut off. */
  outages: number;
  /** Whether a disk with bricks was filled. */
  hasFullDisk?: boolean;
}

export interface Circumstances {
  readonly plans: readonly StartedPlan[];
  /** The times of power cuts. */
  readonly cuts: readonly number[];
  readonly troubles: readonly Trouble[];
  readonly copies: 'replicas' | 'fragments' | 'none';
  /** Whether another new mount has shown no problem of the file, some seconds later. */
  readonly hasPassed: boolean;
}

/** How long before a crash a hazard may have been triggered. */
const recentMs = 90_000;

/** Whether a power cut has struck one of the plans after the file was created. */
function wasCut({ attempts: [creation] }: Problem, { plans, cuts }: Circumstances): boolean {
  return cuts.some(
    (cutAt) =>
      cutAt >= (creation?.beganAt ?? 0) &&
      plans.some(({ startedAt, endedAt }) => cutAt >= startedAt && cutAt <= endedAt + recentMs),
  );
}

/** The changes that a brick may have missed in it, or lost in a crash at its start. */
function missedIn({ from, to, outages }: Trouble, attempts: readonly Attempt[]): Change['kind'][] {
  return attempts.flatMap(({ change, beganAt, endedAt }) =>
    outages > 0 && endedAt >= from - recentMs && beganAt <= to ? change.kind : [],
  );
}

/** GlusterFS looks for pending heals at this interval. */
const healIntervalMs = 600_000;

/** Whether the present trouble had two outages, or one while the heals of an earlier one could be pending. */
function haveFailedInTurn(troubles: readonly Trouble[]): boolean {
  const present = troubles.find(({ to, outages }) => to === Infinity && outages > 0);
  if (present === undefined) return false;
  const recent = troubles.filter(({ to }) => to >= present.from - healIntervalMs);
  return recent.reduce((sum, { outages }) => sum + outages, 0) > 1;
}

/** By the codes in the guide's table of hazards. A rule gets only the plans that have named its code. The last four need an outage instead. */
const hazards: Readonly<Record<string, (problem: Problem, circumstances: Circumstances) => boolean>> = {
  'files-lost-in-crash': (problem, circumstances) =>
    problem.kind !== 'returned' && wasCut(problem, circumstances),
  'files-duplicated-in-crash': (problem, circumstances) =>
    problem.kind === 'returned' && wasCut(problem, circumstances),
  'appends-repeated': ({ kind, attempts }, { plans }) =>
    kind === 'long' &&
    attempts.some(
      ({ change, beganAt, endedAt }) =>
        change.kind === 'append' &&
        plans.some((plan) => endedAt >= plan.startedAt && beganAt <= plan.endedAt),
    ),
  'sizes-outdated': ({ kind, attempts }, { copies, troubles, hasPassed }) =>
    kind === 'short' &&
    copies === 'fragments' &&
    hasPassed &&
    troubles.some((trouble) => missedIn(trouble, attempts).length > 0),
  // With several subvolumes, a listing leaves out the one that fails.
  'heals-never-end': ({ kind, attempts }, { copies, troubles, hasPassed }) =>
    (attempts.length === 0 || (kind === 'missing' && hasPassed)) &&
    copies === 'fragments' &&
    haveFailedInTurn(troubles),
  'fragments-torn': ({ kind, attempts }, { copies, troubles }) =>
    kind === 'wrong' &&
    copies === 'fragments' &&
    troubles.some((trouble) => trouble.hasFullDisk && missedIn(trouble, attempts).length > 0),
  'names-return': ({ kind, attempts }, { copies, troubles }) => {
    const isLinked = attempts.some(({ change }) => change.kind === 'link');
    const mayReturn = (trouble: Trouble): boolean => {
      const removals = missedIn(trouble, attempts).filter((each) => each === 'rename' || each === 'delete');
      return (isLinked && removals.length > 1) || (trouble.outages > 1 && removals.length > 0);
    };
    return kind === 'returned' && copies === 'replicas' && troubles.some(mayReturn);
  },
};

/** Returns the hazard that excuses `problem`, `named loss`, or null. */
export function findExcuse(problem: Problem, circumstances: Circumstances): string | null {
  const { plans } = circumstances;
  // The removal of an old name excuses nothing.
  const { names, possibleNames } = expectationOf(problem.attempts);
  const paths = (names.length > 0 ? names : possibleNames).map((path) => `/${path}`);
  if (plans.some(({ losses }) => losses.some((name) => paths.some((path) => name.endsWith(path)))))
    return 'named loss';
  const excuse = Object.entries(hazards).find(([code, applies]) =>
    applies(problem, { ...circumstances, plans: plans.filter(({ risks }) => risks.includes(code)) }),
  );
  return excuse?.[0] ?? null;
}
