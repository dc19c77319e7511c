// A removal in a pool whose agents verify moves. Each task of the census is done by the next activation.
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { BrickCensus, CensusTask } from '../../../shared/model/report/census.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { StateSpec } from '../clusters/cluster-builder.ts';
import { cleanComparison } from '../reports/comparisons.ts';
import { gluster } from '../reports/section-changes.ts';
import { recordOf } from './plan-in-flight.ts';
import { removalApproved } from './removal-in-flight.ts';
import { quiet } from './replacement-cases.ts';
import { activate, finishRebalances, type SimulatedPool } from './simulated-pool.ts';

export interface VerifiedRemoval {
  readonly pool: SimulatedPool;
  readonly spec: StateSpec;
  readonly tasks: StepOf<'take-census'>[];
  run(turns?: number): PlanRecord;
}

/** `results` replaces parts of what a brick reports after a task. */
export function verifiedRemoval(results: { [T in CensusTask]?: Partial<BrickCensus> } = {}): VerifiedRemoval {
  const tasks: StepOf<'take-census'>[] = [];

  function censusesOn(server: string): BrickCensus[] {
    const censuses = new Map<string, BrickCensus>();
    for (const { census: id, volume, volumeId, path, task } of tasks.filter(
      (each) => each.server === server,
    )) {
      const done = [...(censuses.get(path)?.done ?? []), task];
      const state = {
        done,
        running: null,
        problem: null,
        comparison: task === 'compare' ? cleanComparison : null,
      };
      if (task === 'close') censuses.delete(path);
      else
        censuses.set(path, { id, volume, volumeId, path, key: 'a'.repeat(32), ...state, ...results[task] });
    }
    return [...censuses.values()];
  }

  function change(report: Report): Report {
    const censuses = censusesOn(report.server);
    const own = censuses.length === 0 ? {} : gluster(() => ({ censuses }))(report.sections);
    return {
      ...report,
      verifiesMoves: true,
      ticket: 'a'.repeat(16),
      sections: { ...report.sections, ...own },
    };
  }

  const spec = { ...quiet, change };
  const pool = removalApproved(spec);
  return {
    pool,
    spec,
    tasks,
    run(turns = 30) {
      for (let turn = 0; turn < turns; turn += 1) {
        for (const { step } of activate(pool, spec).ordersToSend)
          if (step.kind === 'take-census') tasks.push(step);
        pool.now += 1000;
        finishRebalances(pool);
      }
      return recordOf(pool);
    },
  };
}
