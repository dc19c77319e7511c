// A removal whose census has given results.
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { StateSpec } from '../clusters/cluster-builder.ts';
import type { Census } from '../reports/censuses.ts';
import { recordOf } from './plan-in-flight.ts';
import { removalApproved } from './removal-in-flight.ts';
import { quiet } from './replacement-cases.ts';
import { activateOnce, finishRebalances, type SimulatedPool } from './simulated-pool.ts';

export interface VerifiedRemoval {
  readonly pool: SimulatedPool;
  readonly spec: StateSpec;
  readonly tasks: Census['tasks'];
  run(turns?: number): PlanRecord;
}

export function verifiedRemoval(results: Census['results'] = {}): VerifiedRemoval {
  const pool = removalApproved(quiet);
  Object.assign(pool.census.results, results);
  return {
    pool,
    spec: quiet,
    tasks: pool.census.tasks,
    run(turns = 30) {
      for (let turn = 0; turn < turns; turn += 1) {
        activateOnce(pool, quiet);
        pool.now += 1000;
        finishRebalances(pool);
      }
      return recordOf(pool);
    },
  };
}
