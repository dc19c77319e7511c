// Orders the tasks that the census of a running plan waits for, and closes the censuses that no plan needs any more.
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { isOfCensus, type StepOf } from '../../../shared/model/plan/step.ts';
import type { Chores } from '../cluster/chore.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { censusWork, mustStopChangelog } from '../execution/census-work.ts';
import { whyPaused } from '../execution/pause-plan.ts';
import { whyAwaitsUpgrade } from '../execution/release-hold.ts';
import { observeChangelog } from '../execution/rules/census-rules.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { censusIdOf, openCensusOf } from '../plans/verified-moves.ts';
import { isSent, unneeded } from './brick-jobs.ts';

type Task = StepOf<'take-census'>;

export function dueCensusTasks(state: State, cluster: Cluster, chores: Chores): Task[] {
  const records = runningPlans(state);
  return [
    ...records.flatMap((record) =>
      (whyPaused(state, record) ?? whyAwaitsUpgrade(cluster, record)) === null
        ? awaitedBy(record, cluster, chores)
        : [],
    ),
    ...closes(records, cluster).filter((task) => !isSent(task, chores, cluster.now)),
  ];
}

function awaitedBy({ plan, status, steps }: PlanRecord, cluster: Cluster, chores: Chores): Task[] {
  const at = steps.findIndex((progress) => progress.status !== 'done');
  const [step, progress] = [plan.steps[at], steps[at]];
  if (status !== 'running' || step === undefined || progress === undefined || !isOfCensus(step)) return [];
  if (step.kind === 'record-files' && observeChangelog(step, cluster, progress).kind !== 'shown') return [];
  const volume = volumeById(cluster, step.volumeId);
  const hasOrder = (task: Task): boolean => isSent(task, chores, cluster.now);
  const work = volume && censusWork({ ...step, census: censusIdOf(plan, step) }, volume, cluster, hasOrder);
  return work?.kind === 'left' ? work.due : [];
}

/** `close` also deletes the files of the changelog, so it waits until that is off. A new census of a brick closes the last one itself. */
function closes(records: readonly PlanRecord[], cluster: Cluster): Task[] {
  return unneeded(
    cluster,
    ({ censuses }) => censuses,
    ({ volumeId }, whole) =>
      records.some((record) => openCensusOf(record, volumeId) !== null) ||
      (whole !== undefined && mustStopChangelog(whole)),
  ).map(({ id, ...close }) => ({ kind: 'take-census', ...close, census: id }));
}
