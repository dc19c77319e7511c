// A replica 2 volume that a plan in mode auto has expanded from 100 GiB to 200 GiB.
import type { State } from '../../../coordinator/core/cluster/state.ts';
import type { SubvolumeKey } from '../../../coordinator/core/cluster/subvolume-key.ts';
import type { Sample } from '../../../coordinator/core/forecast/sample.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { volumeIdOf } from '../clusters/build-gluster.ts';
import { buildState, morning } from '../clusters/cluster-builder.ts';
import { historyOf } from '../clusters/history-of.ts';
import { uneven } from './decided-growth.ts';
import { fillingCluster, policies } from './plan-in-flight.ts';
import { createPool, runToEnd } from './simulated-pool.ts';

/** Returns the plan, which ended about half an hour before the morning. */
export function endedExpansion(): PlanRecord {
  const pool = createPool(fillingCluster);
  pool.now = morning - hourMs / 2;
  return runToEnd(pool, { policies });
}

/** The key of the history of the subvolume with this number, from 1. */
export function keyOfSubvolume(number: number): SubvolumeKey {
  return `${volumeIdOf('vol1')} gluster1:/bricks/b${number}/vol1-${number}` as SubvolumeKey;
}

/** Returns the state in the morning, with these free percentages in the old and the new subvolume, and the samples of each. */
export function expandedState(
  old: number,
  added: number,
  { record = endedExpansion(), samples = [] }: { record?: PlanRecord; samples?: readonly Sample[][] } = {},
): State {
  const histories = new Map(samples.map((each, index) => [keyOfSubvolume(index + 1), historyOf(each)]));
  const plans = new Map([[record.plan.id, record]]);
  return buildState(uneven(old, added), { policies, rest: { plans, histories } });
}
