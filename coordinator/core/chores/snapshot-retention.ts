// Which scheduled snapshots a policy expires, and which of them a change of the policy expires early.
import { atTime } from '../../../shared/lib/time.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { VolumeSnapshot } from '../../../shared/model/volume/volume-snapshot.ts';
import { type Cluster, volumeByName } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { snapshotNameAt, snapshotsOf } from '../cluster/volume-snapshots.ts';
import { policyOf } from '../plans/policy-of.ts';

/** A schedule at one moment. Time is divided into intervals since 1970, and a snapshot is named after its interval. */
export interface Schedule {
  /** The snapshots that it has taken, oldest first. */
  readonly own: readonly VolumeSnapshot[];
  /** The name of the current interval's snapshot; null if that exists. */
  readonly missing: string | null;
  /** Those with enough newer ones, oldest first. */
  readonly expired: readonly VolumeSnapshot[];
  /** When `own[at]` expires if no snapshot is missed; not before now. */
  expiresAt(at: number): number;
}

/** Null if the policy has no schedule. */
export function scheduleOf(
  volume: VolumeName,
  { snapshots: { intervalSeconds, keep } }: Policy,
  snapshots: readonly VolumeSnapshot[],
  now: number,
): Schedule | null {
  if (intervalSeconds === null) return null;
  const intervalMs = intervalSeconds * 1000;
  const start = now - (now % intervalMs);
  const current = snapshotNameAt(`scheduled-${volume}`, start);
  const own = snapshots.filter(({ isScheduled }) => isScheduled);
  const isTaken = own.some(({ name }) => name === current);
  const count = own.length + (isTaken ? 0 : 1);
  return {
    own,
    missing: isTaken ? null : current,
    // If a clock was set back, the current one is not the last.
    expired: own.slice(0, -keep).filter(({ name }) => name !== current),
    expiresAt: (at) => Math.max(now, start + (keep - (count - 1 - at)) * intervalMs),
  };
}

/** The risks of changing the policies of `before`, whose view is `cluster`, to those of `after`. */
export function expiryRisks(before: State, after: State, cluster: Cluster): Risk[] {
  const names = new Set([...cluster.volumes.map(({ volume }) => volume.name), ...before.policies.keys()]);
  return [...names].flatMap((name) =>
    riskOf('snapshots-expired', describeExpiry(name, policyOf(before, name), policyOf(after, name), cluster)),
  );
}

function describeExpiry(name: VolumeName, before: Policy, after: Policy, cluster: Cluster): string | null {
  const { now } = cluster;
  const { intervalSeconds, keep } = after.snapshots;
  if (intervalSeconds === null || before === after) return null;
  const volume = volumeByName(cluster, name);
  // While its servers are offline, their last list is still true: no snapshot is created or deleted.
  const snapshots = volume && (snapshotsOf(volume)?.snapshots ?? volume.volume.snapshots);
  if (snapshots === undefined) {
    const old = before.snapshots;
    return old.intervalSeconds !== null && (keep < old.keep || intervalSeconds < old.intervalSeconds)
      ? `The snapshots of ${name} are unknown. This policy keeps them for a shorter time, and those that it expires are deleted for good.`
      : null;
  }
  const [was, is] = [scheduleOf(name, before, snapshots, now), scheduleOf(name, after, snapshots, now)];
  if (is === null) return null;
  const held = before.mode === 'off' && after.mode !== 'off' ? is.expired : [];
  // A snapshot that is within both the count and the time span of the new policy is kept as the operator intends.
  const early = is.own.filter(
    (snapshot, at) =>
      held.includes(snapshot) ||
      (is.expiresAt(at) < (was?.expiresAt(at) ?? Number.POSITIVE_INFINITY) &&
        (is.expiresAt(at) === now || now - snapshot.createdAt > keep * intervalSeconds * 1000)),
  );
  const newest = early.at(-1);
  return newest === undefined
    ? null
    : `This policy expires ${early.length} of the ${is.own.length} scheduled snapshots of ${name}, up to ${newest.name} from ${atTime(newest.createdAt)}. Files that exist only in them are lost.`;
}
