// How far the check of a volume is after a crash, for the finding `brick-crashed`.
import { scrubsOf } from '../cluster/scrubs.ts';
import type { State } from '../cluster/state.ts';
import { listBricks } from '../cluster/wording.ts';
import type { CrashedSet } from '../redundancy/crashed-bricks.ts';
import { describeBlindSpots, describeUnjudged } from './describe-scrub.ts';
import { hasAll } from './next-job.ts';
import { whyNoScrub } from './scrub-turns.ts';

/** The case in the catalogue that asks most of an operator, and a clause. `sets` are of one volume. */
export function judgeComparisons(
  state: State,
  sets: readonly CrashedSet[],
): { as: string; note: string | null } {
  const judged = sets.map((crashed) => judge(state, crashed));
  return (
    judged.find(({ as }) => as !== 'no-survivor') ?? { as: 'no-survivor', note: judged[0]?.note ?? null }
  );
}

function judge(state: State, crashed: CrashedSet): { as: string; note: string | null } {
  const { volume, set } = crashed;
  const record = scrubsOf(state, volume.volume).sets[set.index];
  const unknown = describeBlindSpots(volume.volume, record === undefined ? [] : [record]);
  if (set.bricks.length === 1) return { as: 'no-copies', note: unknown };
  const obstacle = whyNoScrub(volume);
  if (obstacle !== null) return { as: 'unproved', note: obstacle };
  const away = set.bricks.filter(({ isUp, server }) => isUp !== true || !server?.isFresh);
  if (away.length > 0)
    return { as: 'not-compared', note: `${listBricks(away)} must be up for the comparison` };
  if (state.intent.isFrozen) return { as: 'not-compared', note: 'the cluster is frozen' };
  const last = record?.last;
  if (!last || !hasAll(last.crashes, crashed)) return { as: 'no-survivor', note: unknown };
  if (last.result?.differing) return { as: 'differing', note: 'their copies differ' };
  const doubt = last.problem === null ? describeUnjudged([last]) : `the comparison failed on ${last.problem}`;
  return doubt === '' ? { as: 'no-survivor', note: unknown } : { as: 'unproved', note: doubt };
}
