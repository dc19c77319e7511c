// What an add-brick waits for, so that it harms nothing that clients have: the work on the directories, and deleted files that are still open.
import { describeDirectoryJob } from '../../../shared/model/directory-job.ts';
import type { PlanRecord, StepProgress } from '../../../shared/model/plan.ts';
import type { StepOf } from '../../../shared/model/step.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import { directoryJobsIn } from '../cluster/directory-jobs.ts';
import { emergencyHoldMs, type State } from '../cluster/state.ts';
import { running, type StepObservation } from './step-rule.ts';

type AddBrick = StepOf<'add-brick'>;

/** Returns `bricks`, which is what the reports show of the new bricks, or the work on the directories that precedes or follows them. */
export function withDirectoryJob(
  bricks: StepObservation,
  step: AddBrick,
  cluster: Cluster,
  { status }: StepProgress,
): StepObservation {
  const jobs = directoryJobsIn(cluster).filter(({ volumeId }) => volumeId === step.volumeId);
  const active = jobs.find((job) => job.status === 'running');
  // An order without effect has its own outcome, and is repeated.
  const isBetweenOrders = bricks.kind === 'shown' || (bricks.kind === 'absent' && status !== 'ordered');
  if (active !== undefined && isBetweenOrders)
    return running(`${active.server} is ${describeDirectoryJob(active, step.volume)}`);
  const ended = jobs.find(({ task, server }) => task === 'restore' && server === step.server);
  return bricks.kind === 'shown' && ended !== undefined
    ? { kind: 'shown', note: describeDirectoryJob(ended, step.volume) }
    : bricks;
}

/** Whether the volume needs space so urgently that its expansion does not wait for deleted files. This is the one exception to law 15. */
export function mayLoseOpenFiles(
  { emergencySince }: State,
  volume: AddBrick['volume'],
  now: number,
): boolean {
  return now - (emergencySince.get(volume) ?? now) >= emergencyHoldMs;
}

/** Returns `step` with `sparesOpenFiles`, unless an operator has approved that risk or the volume is in an emergency. */
export function sparingOpenFiles(
  step: AddBrick,
  { plan, approvedBy }: PlanRecord,
  state: State,
  cluster: Cluster,
): AddBrick {
  const isByOperator = approvedBy !== 'policy' && approvedBy !== 'declaration';
  const isAccepted = isByOperator && plan.risks?.some(({ code }) => code === 'deleted-open-files') === true;
  const isUrgent = plan.goal.kind === 'grow' && mayLoseOpenFiles(state, step.volume, cluster.now);
  const isKnown = serverNamed(cluster, step.server)?.state.report.doesChores === true;
  return isAccepted || isUrgent || !isKnown ? step : { ...step, sparesOpenFiles: true };
}
