// Orders the tasks that the census of a running plan waits for, and closes the censuses that no plan needs any more.
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { isOfCensus, type StepOf } from '../../../shared/model/plan/step.ts';
import { type Chores, isPending, subjectOf } from '../cluster/chore.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import { membersAmong } from '../cluster/members.ts';
import type { State } from '../cluster/state.ts';
import { censusWork, mustStopChangelog } from '../execution/census-work.ts';
import { whyPaused } from '../execution/pause-plan.ts';
import { whyAwaitsUpgrade } from '../execution/release-hold.ts';
import { observeChangelog } from '../execution/rules/census-rules.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { censusIdOf, openCensusOf } from '../plans/verified-moves.ts';
import { unaskedTable } from './unasked-table.ts';

type Task = StepOf<'take-census'>;

/** A task that no report shows by then is ordered again. */
const restMs = unaskedTable['take-census'].rests.unfinished;

export function dueCensusTasks(state: State, cluster: Cluster, chores: Chores): Task[] {
  const { now } = cluster;
  const isSent = (task: Task): boolean => {
    const last = chores.get(subjectOf(task));
    if (last?.order.step.kind !== 'take-census') return false;
    const { step, issuedAt } = last.order;
    return (
      step.census === task.census &&
      step.task === task.task &&
      (isPending(last, now) || now - issuedAt < restMs)
    );
  };
  const records = runningPlans(state);
  return [
    ...records.flatMap((record) =>
      (whyPaused(state, record) ?? whyAwaitsUpgrade(cluster, record)) === null
        ? awaitedBy(record, cluster, isSent)
        : [],
    ),
    ...unneeded(records, cluster).filter((task) => !isSent(task)),
  ];
}

function awaitedBy(
  { plan, status, steps }: PlanRecord,
  cluster: Cluster,
  isSent: (task: Task) => boolean,
): Task[] {
  const at = steps.findIndex((progress) => progress.status !== 'done');
  const [step, progress] = [plan.steps[at], steps[at]];
  if (status !== 'running' || step === undefined || progress === undefined || !isOfCensus(step)) return [];
  if (step.kind === 'record-files' && observeChangelog(step, cluster, progress).kind !== 'shown') return [];
  const volume = volumeById(cluster, step.volumeId);
  const work = volume && censusWork({ ...step, census: censusIdOf(plan, step) }, volume, cluster, isSent);
  return work?.kind === 'left' ? work.due : [];
}

/** `close` also deletes the files of the changelog, so it waits until that is off. A new census of a brick closes the last one itself. */
function unneeded(records: readonly PlanRecord[], cluster: Cluster): Task[] {
  return membersAmong(cluster.servers).flatMap(({ name: server, gluster: { censuses = [] } }) =>
    censuses.flatMap(({ id, volume, volumeId, path, running }): Task[] => {
      const found = volumeById(cluster, volumeId);
      const isNeeded = records.some((record) => openCensusOf(record, volumeId) !== null);
      if (isNeeded || running === 'close' || (found !== undefined && mustStopChangelog(found))) return [];
      return [{ kind: 'take-census', server, volume, volumeId, census: id, path, task: 'close' }];
    }),
  );
}
