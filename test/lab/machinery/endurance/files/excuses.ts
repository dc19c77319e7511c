// What the judge excuses: only a loss that an approved plan has named, and the harm of a hazard of GlusterFS. PURE.
import type { Change } from './change.ts';
import { type Attempt, expectationOf } from './file-record.ts';
import type { Problem } from './judge-files.ts';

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
  /** The names of files, bricks or disks whose loss a started plan for the volume has named. */
  readonly losses: readonly string[];
  readonly troubles: readonly Trouble[];
  readonly copies: 'replicas' | 'fragments' | 'none';
  /** Whether another new mount has shown no problem of the file, some seconds later. */
  readonly hasPassed: boolean;
}

/** How long before a crash a hazard may have been triggered. */
const recentMs = 90_000;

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

/** By the codes in the guide's table of hazards. Each needs an outage. */
const hazards: Readonly<Record<string, (problem: Problem, circumstances: Circumstances) => boolean>> = {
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
  // The removal of an old name excuses nothing.
  const { names, possibleNames } = expectationOf(problem.attempts);
  const paths = (names.length > 0 ? names : possibleNames).map((path) => `/${path}`);
  if (circumstances.losses.some((name) => paths.some((path) => name.endsWith(path)))) return 'named loss';
  return Object.entries(hazards).find(([, applies]) => applies(problem, circumstances))?.[0] ?? null;
}
