// Takes the snapshots that policies ask for, and deletes the oldest of these unless they are active. A snapshot is named after its interval,
// so the schedule needs no memory: an order that is repeated after a crash finds its snapshot.
import { isSameJson } from '../../../shared/lib/same-json.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { VolumeSnapshot } from '../../../shared/model/volume/volume-snapshot.ts';
import { type Chore, type ChoreStep, type Chores, isPending, subjectOf } from '../cluster/chore.ts';
import { type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { describeUnknownSnapshots, type KnownSnapshots, snapshotsOf } from '../cluster/volume-snapshots.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { whyNoSnapshot, whySnapshotsUnchangeable } from '../gates/snapshot-gates.ts';
import { policyOf } from '../plans/policy-of.ts';
import { type Schedule, scheduleOf } from './snapshot-retention.ts';
import { whyStopped } from './stops.ts';
import { unaskedTable } from './unasked-table.ts';

/** At most one step, because each one locks LVM on all servers of its volume. */
export function dueSnapshots(state: State, cluster: Cluster, chores: Chores): ChoreStep[] {
  if (chores.values().some((chore) => 'snapshot' in chore.order.step && isPending(chore, cluster.now)))
    return [];
  for (const volume of cluster.volumes) {
    const step = stepsOfSchedule(state, volume, cluster.now)?.find(
      (each) =>
        !isResting(lastTry(chores, each), cluster.now) && whyHeld(state, cluster, volume, each) === null,
    );
    if (step !== undefined) return [step];
  }
  return [];
}

/** Why the volume has other snapshots than its schedule asks for, in one sentence; null if it has none, or nothing is in its way. */
export function whyScheduleBehind(state: State, cluster: Cluster, volume: ClusterVolume): string | null {
  const steps = stepsOfSchedule(state, volume, cluster.now);
  if (steps === null) return describeUnknownSnapshots(volume);
  for (const step of steps) {
    const why = whyHeld(state, cluster, volume, step) ?? whyUnfinished(state.chores?.get(subjectOf(step)));
    if (why !== null) return why;
  }
  return null;
}

/** What is missing now; null if that is unknown. An old snapshot only expires when enough newer ones exist. */
function stepsOfSchedule(state: State, volume: ClusterVolume, now: number): ChoreStep[] | null {
  const { name, id } = volume.volume;
  if (policyOf(state, name).snapshots.intervalSeconds === null) return [];
  const known = knownSchedule(state, volume, now);
  if (known === null) return null;
  const of = { server: known.server, volume: name, volumeId: id };
  const deletions = known.expired.flatMap((each): ChoreStep[] =>
    each.isActive
      ? []
      : [{ kind: 'delete-snapshot', ...of, snapshot: each.name, snapshotId: each.id, unlessActive: true }],
  );
  const steps = nextDeletion(deletions, state.chores, now);
  if (known.missing !== null)
    steps.push({ kind: 'create-snapshot', ...of, snapshot: known.missing, isScheduled: true });
  return steps;
}

/** Null if the volume has no schedule, or its snapshots are unknown. */
function knownSchedule(state: State, volume: ClusterVolume, now: number): (Schedule & KnownSnapshots) | null {
  const { name } = volume.volume;
  const policy = policyOf(state, name);
  const known = policy.snapshots.intervalSeconds === null ? null : snapshotsOf(volume);
  const schedule = known && scheduleOf(name, policy, known.snapshots, now);
  return schedule && { ...schedule, ...known };
}

/** The expired snapshots that stay because they may be mounted, oldest first. */
export function keptActive(state: State, volume: ClusterVolume, now: number): VolumeSnapshot[] {
  return knownSchedule(state, volume, now)?.expired.filter(({ isActive }) => isActive) ?? [];
}

/** Whether an ordered deletion is no longer due, because the snapshot was activated or the policy keeps it now. */
export function isReprieved(state: State, cluster: Cluster, step: StepOf<'delete-snapshot'>): boolean {
  const volume = volumeById(cluster, step.volumeId);
  const known = volume && knownSchedule(state, volume, cluster.now);
  if (!known) return true;
  const snapshot = known.own.find(({ id }) => id === step.snapshotId);
  return snapshot !== undefined && (snapshot.isActive || !known.expired.includes(snapshot));
}

/** The oldest, or the one after a failed one: a snapshot that cannot be deleted must not let the others fill the pool. */
function nextDeletion(deletions: readonly ChoreStep[], chores: Chores | undefined, now: number): ChoreStep[] {
  const [oldest] = deletions;
  if (oldest === undefined) return [];
  const last = chores?.get(subjectOf(oldest));
  if (last?.outcome?.kind !== 'failed') return [oldest];
  const at = deletions.findIndex((step) => isSameJson(last.order.step, step));
  return [deletions[isResting(last, now) ? at : at + 1] ?? oldest];
}

function whyHeld(state: State, cluster: Cluster, volume: ClusterVolume, { kind }: ChoreStep): string | null {
  const stop = whyStopped(kind, state, policyOf(state, volume.volume.name));
  if (stop !== null) return stop;
  if (kind === 'delete-snapshot') return whySnapshotsUnchangeable(volume);
  const why = whyNoSnapshot(volume);
  const [record] = why === null ? ongoing(state, cluster, volume).running : [];
  return record === undefined ? why : `the plan ${record.plan.id} is in progress`;
}

/** A repeated order counts too, or each attempt would end the finding about the failures. */
function whyUnfinished(chore: Chore | undefined): string | null {
  if (chore === undefined || chore.outcome?.kind === 'done') return null;
  return chore.outcome?.message ?? (chore.isRetry ? `${chore.order.server} is trying again` : null);
}

function lastTry(chores: Chores, step: ChoreStep): Chore | undefined {
  const last = chores.get(subjectOf(step));
  return isSameJson(last?.order.step, step) ? last : undefined;
}

function isResting(last: Chore | undefined, now: number): boolean {
  if (last === undefined) return false;
  const { rests } =
    unaskedTable[last.order.step.kind === 'delete-snapshot' ? 'delete-snapshot' : 'create-snapshot'];
  return now - last.order.issuedAt < (last.outcome?.kind === 'busy' ? rests.busy : rests.usual);
}
