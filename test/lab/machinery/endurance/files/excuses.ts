// What the judge excuses: only a loss that an approved plan has named, and the harm of a hazard of GlusterFS. PURE.
import { unsyncedMs } from './file-record.ts';
import { type Problem, pathsOf } from './judge-files.ts';

/** A plan for the volume that has started. Times are in ms since 1970. */
export interface StartedPlan {
  readonly startedAt: number;
  /** Infinity while it runs. */
  readonly endedAt: number;
  readonly risks: readonly string[];
  /** The names of files, bricks or disks whose loss it has named. */
  readonly losses: readonly string[];
}

export interface Circumstances {
  readonly plans: readonly StartedPlan[];
  /** The times of power cuts. */
  readonly cuts: readonly number[];
  /** The periods between two whole states of the cluster that had several faults. */
  readonly overlaps: readonly { readonly from: number; readonly to: number }[];
  readonly isDispersed: boolean;
  /** Whether another new mount has shown no problem of the file, some seconds later. */
  readonly hasPassed: boolean;
}

const wasCut = ({ startedAt, endedAt }: StartedPlan, cuts: readonly number[]): boolean =>
  cuts.some((cutAt) => cutAt >= startedAt && cutAt <= endedAt + unsyncedMs);

/** By the codes in the guide's table of hazards. A rule gets only the plans that have named its code. */
const hazards: Readonly<Record<string, (problem: Problem, circumstances: Circumstances) => boolean>> = {
  'files-lost-in-crash': ({ kind }, { plans, cuts }) =>
    kind !== 'returned' && plans.some((plan) => wasCut(plan, cuts)),
  'files-duplicated-in-crash': ({ kind }, { plans, cuts }) =>
    kind === 'returned' && plans.some((plan) => wasCut(plan, cuts)),
  'appends-repeated': ({ kind, attempts }, { plans }) =>
    kind === 'wrong' &&
    attempts.some(
      ({ change, beganAt, endedAt }) =>
        change.kind === 'append' &&
        plans.some((plan) => endedAt >= plan.startedAt && beganAt <= plan.endedAt),
    ),
  'sizes-outdated': ({ kind }, { isDispersed, hasPassed }) => kind === 'short' && isDispersed && hasPassed,
  'names-return': ({ kind, attempts }, { isDispersed, overlaps }) => {
    const removals = attempts.filter(({ change }) => change.kind === 'rename' || change.kind === 'delete');
    const areLinks = removals.length > 1 && attempts.some(({ change }) => change.kind === 'link');
    const wasInOverlap = removals.some(({ beganAt }) =>
      overlaps.some(({ from, to }) => beganAt >= from && beganAt <= to),
    );
    return kind === 'returned' && !isDispersed && (areLinks || wasInOverlap);
  },
};

/** Returns the hazard that excuses `problem`, `named loss`, or null. */
export function findExcuse(problem: Problem, circumstances: Circumstances): string | null {
  const { plans } = circumstances;
  const paths = pathsOf(problem.attempts).map((path) => `/${path}`);
  if (plans.some(({ losses }) => losses.some((name) => paths.some((path) => name.endsWith(path)))))
    return 'named loss';
  const excuse = Object.entries(hazards).find(([code, applies]) =>
    applies(problem, { ...circumstances, plans: plans.filter(({ risks }) => risks.includes(code)) }),
  );
  return excuse?.[0] ?? null;
}
