// Stops the moves of each rebalance whose plan is paused, frozen or over.
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { type Chores, isRested } from '../cluster/chore.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { membersAmong } from '../cluster/members.ts';
import type { State } from '../cluster/state.ts';
import { whyPaused } from '../execution/pause-plan.ts';
import { moveIdOf } from '../execution/rules/move-rules.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { unaskedTable } from './unasked-table.ts';

export function dueStops(state: State, cluster: Cluster, chores: Chores): StepOf<'stop-moves'>[] {
  const isWanted = (id: string): boolean =>
    runningPlans(state).some(
      (record) =>
        record.status === 'running' &&
        whyPaused(state, record) === null &&
        record.plan.steps.some(
          (step, at) => step.kind === 'rebalance' && moveIdOf(record.plan, step, record.steps[at]) === id,
        ),
    );
  return membersAmong(cluster.servers).flatMap(({ name: server, gluster }) =>
    (gluster.moves ?? [])
      .filter(({ id, status }) => status === 'running' && !isWanted(id))
      .map(
        ({ id, volume, volumeId, path }) =>
          ({ kind: 'stop-moves', server, volume, volumeId, path, move: id }) as const,
      )
      .filter((step) => isRested(step, chores, cluster.now, unaskedTable['stop-moves'].rests.unfinished)),
  );
}
