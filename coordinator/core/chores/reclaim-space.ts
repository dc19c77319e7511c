// Decides when to free the blocks that XFS allocates ahead of growing files. A few appends can make a brick look full, and then writes fail
// or the volume is expanded for nothing.
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { answering, type Filesystem } from '../../../shared/model/report/filesystem.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Chore, type ChoreStep, type Chores, subjectOf } from '../cluster/chore.ts';
import {
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
  filesystemAt,
} from '../cluster/cluster.ts';
import { ageOf } from '../cluster/server-clock.ts';
import type { State } from '../cluster/state.ts';
import type { CrossedVolume, Wait } from '../growth/hold-and-cooldown.ts';
import { policyOf } from '../plans/policy-of.ts';
import { unaskedTable } from './unasked-table.ts';

const { rests } = unaskedTable['reclaim-space'];
/** Below this, GlusterFS diverts new files from a brick by default. */
const nearlyFullPercent = 10;
/** A filesystem that has lost less of its size since the last order has nothing to give back. */
const leastLossShare = 0.005;
/** A server that does not answer delays an expansion by at most this. */
const longestWaitMs = 15_000;
/** Beats can repeat an earlier measurement for this long (agent/link/beat.ts). */
const staleBeatsMs = 6_000;
/** An outcome may be under way this much longer than the report that follows it. */
const wayMs = 200;

export function dueReclaims(state: State, cluster: Cluster, chores: Chores): ChoreStep[] {
  return cluster.volumes.flatMap((volume) => {
    const policy = policyOf(state, volume.volume.name);
    const crossed = state.crossedSince.has(volume.volume.name) ? volume.fullest : null;
    return volume.subvolumes
      .filter(
        (subvolume) =>
          subvolume === crossed ||
          (subvolume.freeBytes === null ? subvolume.bricks : [subvolume]).some((part) => isLow(part, policy)),
      )
      .flatMap(({ bricks }) => bricks)
      .flatMap((brick) => {
        const step = stepFor(brick, volume);
        const { filesystem } = brick;
        return step !== null &&
          filesystem !== null &&
          isDue(chores.get(subjectOf(step)), filesystem, cluster.now)
          ? step
          : [];
      });
  });
}

function isLow(
  { freeBytes, sizeBytes }: Pick<ClusterBrick, 'freeBytes' | 'sizeBytes'>,
  { level }: Policy,
): boolean {
  if (freeBytes === null || sizeBytes === null) return false;
  const percent = Math.max(level.freePercent, nearlyFullPercent);
  return freeBytes < Math.max((sizeBytes * percent) / 100, level.freeBytes ?? 0);
}

/** Null if the brick has no preallocated space, or its server cannot free it now. */
function stepFor(
  { brick, server, seen: own, isUp, filesystem }: ClusterBrick,
  { volume }: ClusterVolume,
): ChoreStep | null {
  if (server?.isFresh !== true) return null;
  if (filesystem?.type !== 'xfs' || filesystem.isReadOnly) return null;
  if (brick.isArbiter || isUp !== true || own?.isDiskHanging === true) return null;
  const { mountPoint } = filesystem;
  return { kind: 'reclaim-space', server: server.name, volume: volume.name, volumeId: volume.id, mountPoint };
}

function isDue(last: Chore | undefined, { freeBytes, sizeBytes }: Filesystem, now: number): boolean {
  if (last === undefined) return true;
  const { order, outcome, streak, mostFreeBytes = 0 } = last;
  const ageMs = now - (outcome?.endedAt ?? order.issuedAt);
  if (outcome?.kind !== 'done') return ageMs >= (outcome?.kind === 'failed' ? rests.failed : rests.usual);
  const isNearlyFull = 100 * freeBytes < nearlyFullPercent * sizeBytes;
  return (
    ageMs >= (isNearlyFull ? rests.nearlyFull * (streak + 1) : rests.usual) &&
    mostFreeBytes - freeBytes >= leastLossShare * sizeBytes
  );
}

/** Returns `chore` with the current `mostFreeBytes`. */
export function withFreeSpace(chore: Chore, cluster: Cluster): Chore {
  const { step } = chore.order;
  if (step.kind !== 'reclaim-space') return chore;
  const freeBytes = filesystemAt(cluster, step.server, step.mountPoint)?.freeBytes ?? 0;
  return freeBytes > (chore.mostFreeBytes ?? 0) ? { ...chore, mostFreeBytes: freeBytes } : chore;
}

/** The wait until the servers of a volume report what they have reclaimed; null if they have. */
export function waitForReclaim({ state, volume, crossings, now }: CrossedVolume): Wait | null {
  const crossedAt = crossings.emergencySince ?? crossings.crossedSince ?? 0;
  for (const brick of bricksOf(volume)) {
    const step = stepFor(brick, volume);
    const chore = step === null ? undefined : state.chores?.get(subjectOf(step));
    if (chore === undefined) continue;
    const { order, outcome, streak } = chore;
    if (outcome !== null && isMeasuredAfter(brick, outcome.endedAt, now)) continue;
    // The frequent orders for nearly full bricks could follow each other without a gap.
    const endsAt = (streak > 0 ? crossedAt : order.issuedAt) + longestWaitMs;
    if (now < endsAt) return { words: 'first reclaiming the space that XFS has preallocated', endsAt };
  }
  return null;
}

/** Whether the free space of a brick is from after `time`: its server has reported it since, and no beat shows clearly less. */
function isMeasuredAfter({ server, filesystem }: ClusterBrick, time: number, now: number): boolean {
  if (server === null || filesystem === null || now - time >= staleBeatsMs) return true;
  const { report, reportAt } = server.state;
  const section = report.sections.filesystems;
  const reported = answering(seen(section) ?? []).find(
    ({ mountPoint }) => mountPoint === filesystem.mountPoint,
  );
  return (
    reported !== undefined &&
    reportAt - ageOf(section, report.sentAt) >= time - wayMs &&
    reported.freeBytes - filesystem.freeBytes < leastLossShare * filesystem.sizeBytes
  );
}
