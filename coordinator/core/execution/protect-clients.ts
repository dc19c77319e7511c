// What an add-brick waits for, so that it harms nothing that clients have: the work on the directories, and deleted files that are still open.

import type { Plan, PlanRecord, StepProgress } from '../../../shared/model/plan/plan.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { describeDirectoryJob } from '../../../shared/model/report/directory-job.ts';
import { type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import { directoryJobsIn } from '../cluster/directory-jobs.ts';
import { freeInodesPercentOf } from '../cluster/space/volume-space.ts';
import { emergencyHoldMs, type State } from '../cluster/state.ts';
import { whyOpenFilesLost } from '../hazards/deleted-open-files.ts';
import { policyOf } from '../plans/policy-of.ts';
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

/**
 * Whether the volume needs space so urgently that its expansion does not wait for deleted files. This is the one exception to law 15. The
 * emergency of one old subvolume does not count, because new bricks do not end it.
 */
export function mayLoseOpenFiles(
  state: State,
  { volume: { name }, subvolumes, space }: ClusterVolume,
  now: number,
): boolean {
  if (space === null || now - (state.emergencySince.get(name) ?? now) < emergencyHoldMs) return false;
  const least = policyOf(state, name).emergency.freePercent;
  return (
    100 * space.freeBytes < least * space.sizeBytes ||
    subvolumes.every((each) => (freeInodesPercentOf(each) ?? 100) < least)
  );
}

/** Returns `step` with `sparesOpenFiles`, which is true unless an operator has approved that risk or the volume is in an emergency. */
export function sparingOpenFiles(
  step: AddBrick,
  { plan, approvedBy }: PlanRecord,
  state: State,
  cluster: Cluster,
): AddBrick {
  const volume = volumeById(cluster, step.volumeId);
  const isByOperator = approvedBy !== 'policy' && approvedBy !== 'declaration';
  const isUrgent =
    plan.goal.kind === 'grow' && volume !== undefined && mayLoseOpenFiles(state, volume, cluster.now);
  return { ...step, sparesOpenFiles: !(isUrgent || (isByOperator && namesOpenFiles(plan))) };
}

export function namesOpenFiles({ risks }: Plan): boolean {
  return risks.some(({ code }) => code === 'deleted-open-files');
}

/** Why `step` waits for deleted files, with the way out; null if it does not. */
export function whyFilesAwaited(
  { volumeId, sparesOpenFiles = true }: AddBrick,
  cluster: Cluster,
): string | null {
  const volume = volumeById(cluster, volumeId);
  const why = sparesOpenFiles && volume !== undefined ? whyOpenFilesLost(volume) : null;
  return why && `${why}. Close them, or cancel this plan and request a new one, which names this risk`;
}
