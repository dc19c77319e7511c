// What the judge excuses: only the harm that an approved plan has named, as a loss or as a hazard of GlusterFS. PURE.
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
}

type Rule = (problem: Problem, plan: StartedPlan, cuts: readonly number[]) => boolean;

const wasCut = ({ startedAt, endedAt }: StartedPlan, cuts: readonly number[]): boolean =>
  cuts.some((cutAt) => cutAt >= startedAt && cutAt <= endedAt + unsyncedMs);

/** By the codes in the guide's table of hazards. */
const hazards: Readonly<Record<string, Rule>> = {
  'files-lost-in-crash': ({ kind }, plan, cuts) => kind !== 'returned' && wasCut(plan, cuts),
  'files-duplicated-in-crash': ({ kind }, plan, cuts) => kind === 'returned' && wasCut(plan, cuts),
  'appends-repeated': ({ kind, attempts }, plan) =>
    kind === 'wrong' &&
    attempts.some(
      ({ change, beganAt, endedAt }) =>
        change.kind === 'append' && endedAt >= plan.startedAt && beganAt <= plan.endedAt,
    ),
};

/** Returns the hazard that excuses `problem`, `named loss`, or null. */
export function findExcuse(problem: Problem, { plans, cuts }: Circumstances): string | null {
  const paths = pathsOf(problem.attempts).map((path) => `/${path}`);
  if (plans.some(({ losses }) => losses.some((name) => paths.some((path) => name.endsWith(path)))))
    return 'named loss';
  const excuse = Object.entries(hazards).find(([code, applies]) =>
    plans.some((plan) => plan.risks.includes(code) && applies(problem, plan, cuts)),
  );
  return excuse?.[0] ?? null;
}
