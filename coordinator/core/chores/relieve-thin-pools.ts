// Decides when a thin pool is trimmed, and then extended. A full pool loses data, so neither waits for a plan, a gate, a cooldown or a
// maintenance window.
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { aimPercentOf } from '../../../shared/model/policy/policy-problems.ts';
import { isSilent } from '../../../shared/model/report/filesystem.ts';
import {
  hasRoom,
  isExtended,
  isNearlyFull,
  percentFree,
  thinThresholds,
} from '../../../shared/model/report/thin-pool.ts';
import { isLimitedByPool } from '../../../shared/model/report/thin-space.ts';
import {
  type Chore,
  type ChoreStep,
  type Chores,
  isPending,
  poolChoreSubject,
  usualRestMs,
} from '../cluster/chore.ts';
import { bricksOf, type Cluster, type ClusterBrick, hasOwnRelease, volumeById } from '../cluster/cluster.ts';
import { type PoolInUse, poolOfBrick, poolsInUse } from '../cluster/pools-in-use.ts';
import type { State } from '../cluster/state.ts';
import { judgeTrigger } from '../growth/fill-rate.ts';
import type { Wait } from '../growth/hold-and-cooldown.ts';
import type { Level } from '../growth/level.ts';
import {
  allowsPool,
  type ExtensionWish,
  firstExtension,
  planExtension,
  wishesOf,
} from '../growth/pool-extension.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { isAllowedBy } from './stops.ts';
import { unaskedTable } from './unasked-table.ts';

/** How long a trim delays the next remedy at most, and how long the report of its effect may take. */
const trimWaitMs = { longest: 30_000, forReport: 3_000 };
/** The rest before an extension is ordered again. It grows with each repetition, up to a minute. */
const retryMs = unaskedTable['extend-thin-pool'].rests.unfinished;
const trimRests = unaskedTable['trim-thin-pool'].rests;

export function duePoolChores(state: State, cluster: Cluster, chores: Chores): ChoreStep[] {
  const { now } = cluster;
  return [...poolsInUse(cluster).values()].flatMap((use) => {
    const wishes = wishesFor(state, cluster, use);
    if (hasRoom(use.pool) && !wishes.some(({ isForVolume }) => isForVolume)) return [];
    const lastTrim = chores.get(poolChoreSubject('trim-thin-pool', use.subject));
    const trim = dueTrim(use, wishes, lastTrim, now);
    if (!isNearlyFull(use.pool) && (trim.length > 0 || now < endOfTrimWait(lastTrim))) return trim;
    const last = chores.get(poolChoreSubject('extend-thin-pool', use.subject));
    return [...dueExtension(use, wishes, last, now), ...trim];
  });
}

/** Why the last automatic extension of the pool failed; null if it did not, or if that is long ago. */
export function extensionFailure({ chores }: State, subject: string, now: number): string | null {
  const outcome = chores?.get(poolChoreSubject('extend-thin-pool', subject))?.outcome;
  return outcome == null || outcome.kind === 'done' || now - outcome.endedAt >= usualRestMs
    ? null
    : outcome.message;
}

/** The wait of an expansion for the cheaper remedies of the pools under its volume; null if none is left. */
export function waitForThinPools(
  facts: VolumeFacts & { readonly level: Level; readonly now: number },
): Wait | null {
  const { state, volume, policy, level, now } = facts;
  for (const brick of bricksOf(volume)) {
    const use = needsRoomInPool(brick, level, policy) ? poolOfBrick(brick) : null;
    if (use === null || state.intent.isFrozen || !hasOwnRelease(brick.server)) continue;
    const where = `the thin pool ${use.pool.name} on ${use.server}`;
    const endsAt = endOfTrimWait(state.chores?.get(poolChoreSubject('trim-thin-pool', use.subject)));
    if (now < endsAt) return { words: `first trimming the filesystems in ${where}`, endsAt };
    const wish = { volume: volume.volume, filesystem: use.filesystem, policy, isForVolume: true };
    const isPossible =
      typeof planExtension(use, wish) !== 'string' && extensionFailure(state, use.subject, now) === null;
    if (isPossible && isAutomatic(wish, use))
      return { words: `first extending ${where}`, endsAt: now + retryMs };
  }
  return null;
}

export function isAutomatic(
  { policy }: Pick<ExtensionWish, 'policy'>,
  { pool }: Pick<PoolInUse, 'pool'>,
): boolean {
  return isAllowedBy('extend-thin-pool', policy) && allowsPool(policy, pool.name);
}

function wishesFor(state: State, cluster: Cluster, use: PoolInUse): ExtensionWish[] {
  return wishesOf(state, use).flatMap((wish) => {
    const { policy } = wish;
    if (!isAllowedBy('trim-thin-pool', policy)) return [];
    const volume = volumeById(cluster, wish.volume.id);
    if (volume === undefined || !state.crossedSince.has(wish.volume.name)) return wish;
    const level = judgeTrigger({ state, volume, policy }, cluster.now);
    const isForVolume = bricksOf(volume).some(
      (brick) => needsRoomInPool(brick, level, policy) && poolOfBrick(brick)?.subject === use.subject,
    );
    return { ...wish, isForVolume };
  });
}

/** Whether the volume needs space on `member`, and the pool has too little for it or for a larger thin volume. */
function needsRoomInPool(member: ClusterBrick, level: Level, policy: Policy): boolean {
  const { brick, filesystem } = member;
  if (filesystem?.thinPool === undefined || brick.isArbiter) return false;
  if (level.kind !== 'below' || level.by === 'inodes' || !level.fullest.bricks.includes(member)) return false;
  // A brick with more space than another of its set does not limit the subvolume.
  const isFullest = level.fullest.bricks.every(
    (other) => other.brick.isArbiter || (other.freeBytes ?? 0) >= (member.freeBytes ?? 0),
  );
  const pool = poolOfBrick(member)?.pool.fill?.data;
  return (
    (isFullest && isLimitedByPool(filesystem)) ||
    (pool !== undefined && percentFree(pool) < aimPercentOf(policy) && pool.freeBytes < filesystem.sizeBytes)
  );
}

function dueTrim(
  use: PoolInUse,
  wishes: readonly ExtensionWish[],
  last: Chore | undefined,
  now: number,
): ChoreStep[] {
  const { server, pool } = use;
  // A trim writes the log of the filesystem first, which can shut it down on a full pool.
  if (pool.mode !== 'writable' || pool.fill === null) return [];
  const isDataLow =
    percentFree(pool.fill.data) < thinThresholds.data || wishes.some(({ isForVolume }) => isForVolume);
  const restMs = isNearlyFull(pool) ? trimRests.nearlyFull : trimRests.usual;
  if (!isDataLow || (last !== undefined && now - last.order.issuedAt < restMs)) return [];
  const mountPoints = wishes.flatMap(({ filesystem }) =>
    isSilent(filesystem) || filesystem.isReadOnly ? [] : filesystem.mountPoint,
  );
  const volume = wishes[0]?.volume;
  if (volume === undefined || mountPoints.length === 0) return [];
  const forVolume = { server, volume: volume.name, volumeId: volume.id };
  return [{ kind: 'trim-thin-pool', ...forVolume, pool: pool.name, mountPoints: [...new Set(mountPoints)] }];
}

function endOfTrimWait(trim: Chore | undefined): number {
  if (trim === undefined) return 0;
  const reportedAt = (trim.outcome?.endedAt ?? Number.POSITIVE_INFINITY) + trimWaitMs.forReport;
  return Math.min(reportedAt, trim.order.issuedAt + trimWaitMs.longest);
}

function dueExtension(
  use: PoolInUse,
  wishes: readonly ExtensionWish[],
  last: Chore | undefined,
  now: number,
): ChoreStep[] {
  if (last !== undefined && !isOver(last, use, now)) return [];
  const automatic = wishes.filter((wish) => isAutomatic(wish, use));
  // The first failure can have a passing cause, such as a lock.
  const failed = last?.outcome?.kind === 'failed' && last.isRetry ? last.order.step : undefined;
  const refused = failed?.kind === 'extend-thin-pool' && failed;
  // When nothing is left to halve, the whole extension is tried again.
  const step = firstExtension(use, [
    ...(refused ? automatic.map((wish) => ({ ...wish, refused })) : []),
    ...automatic,
  ]);
  return typeof step === 'string' ? [] : [step];
}

/** Whether the report shows the extension, or its rest has passed. Sizes are absolute, so a repeated one adds nothing. */
function isOver(last: Chore, { pool: { fill } }: PoolInUse, now: number): boolean {
  if (isPending(last, now)) return false;
  const { step, issuedAt } = last.order;
  if (step.kind === 'extend-thin-pool' && isExtended(fill, step)) return true;
  return now - (last.outcome?.endedAt ?? issuedAt) >= Math.min(minuteMs, retryMs * (last.streak + 1));
}
