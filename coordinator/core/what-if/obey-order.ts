// Simulates the effect of orders on a synthetic pool: immediate and always successful. The core decides whether an order is allowed.
import { present, unreachable } from '../../../shared/lib/assert.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import { placeOf } from '../../../shared/model/plan/goal.ts';
import type { Order, Outcome } from '../../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Advance } from '../execution/advance-plan.ts';
import { withStep } from '../execution/step-progress.ts';
import { waitsForWindow } from '../execution/step-rules.ts';
import { isOfCensus } from '../plans/check-move.ts';
import {
  addSubvolume,
  makeDirectory,
  type SyntheticPool,
  type SyntheticVolume,
  spreadEvenly,
  usedBytesOf,
} from './synthetic-pool.ts';

/** Runs `order` in `pool` at `now` (ms since 1970); the outcome is always "done". */
export function obeyOrder(pool: SyntheticPool, order: Order, now: number): Outcome {
  const { id, plan, stepIndex, server } = order;
  apply(pool, order.step);
  return {
    orderId: id,
    plan,
    stepIndex,
    server,
    kind: 'done',
    message: 'done',
    beganAt: now,
    endedAt: now,
  };
}

/**
 * Obeys the first order of an expansion at `now` (ms since 1970), and all steps after it. Returns its record with them done: the core would only find
 * that each has succeeded, by a new view of the cluster. It still decides about steps that may have to wait for a maintenance window. Null if
 * the plan is not a running expansion, or has ordered nothing.
 */
export function obeyExpansion(
  pool: SyntheticPool,
  { record, orders: [order] }: Advance,
  now: number,
): PlanRecord | null {
  if (order === undefined || record.plan.goal.kind !== 'grow' || record.status !== 'running') return null;
  const first = order.stepIndex;
  const steps = [...record.steps];
  for (const [index, step] of record.plan.steps.entries()) {
    const progress = steps[index];
    if (index < first || progress === undefined) continue;
    if (index > first && mayWait(pool, step)) break;
    apply(pool, step);
    steps[index] = { ...progress, status: 'done', attempts: 1, endedAt: now };
  }
  return { ...record, steps };
}

/** Returns `record` with its census done: simulated moves lose no files, and take no time. */
export function withCensusDone(record: PlanRecord, now: number): PlanRecord {
  const done = { status: 'done', attempts: 1, endedAt: now } as const;
  return record.plan.steps.reduce(
    (current, step, at) =>
      isOfCensus(step) && current.steps[at]?.status !== 'done' ? withStep(current, at, done) : current,
    record,
  );
}

function mayWait(pool: SyntheticPool, step: Step): boolean {
  if (!waitsForWindow(step) || !('volume' in step)) return false;
  const { policy } = present(
    pool.volumes.find(({ described }) => described.name === step.volume),
    step.volume,
  ).described;
  return policy.window !== null || policy.balance.window !== null;
}

function apply(pool: SyntheticPool, step: Step): void {
  switch (step.kind) {
    case 'make-brick-directory':
      makeDirectory(pool, step.server, step.path);
      return;
    case 'add-brick': {
      const volume = volumeWith(pool, step.volumeId);
      const { members } = volume.shape;
      for (let first = 0; first < step.bricks.length; first += members) {
        addSubvolume(pool, volume, step.bricks.slice(first, first + members).map(placeOf));
      }
      return;
    }
    case 'fix-layout':
    case 'rebalance': {
      const volume = volumeWith(pool, step.volumeId);
      volume.rebalances += 1;
      pool.revision += 1;
      for (const subvolume of volume.subvolumes) subvolume.isInLayout = true;
      const moved = step.kind === 'rebalance' ? spreadEvenly(volume, usedBytesOf(volume)) : 0;
      volume.movedBytes = Math.round(moved / pool.servers.length);
      return;
    }
    case 'set-throttle':
      setOption(pool, step.volumeId, 'cluster.rebal-throttle', step.throttle);
      return;
    case 'set-option':
      setOption(pool, present(step.volumeId, step.volume), step.option, step.value);
      return;
    case 'grow-filesystem':
    case 'format-disk':
    case 'provide-disk':
      // Never ordered: described disks are neither blank nor larger than their filesystems, and no provider is described.
      return;
    case 'replace-brick':
    case 'heal':
    case 'release-disk':
    case 'mount-disk':
    case 'remove-brick-start':
    case 'record-files':
    case 'verify-files':
    case 'take-census':
    case 'scrub-brick':
    case 'check-emptied':
    case 'remove-brick-commit':
    case 'remove-brick-stop':
    case 'rebalance-stop':
    case 'detach-peer':
    case 'start-glusterd':
    case 'restore-peers':
    case 'restart-glusterd':
    case 'add-copies':
    case 'probe-peer':
    case 'create-volume':
    case 'start-volume':
    case 'stop-volume':
    case 'delete-volume':
    case 'purge-brick':
    case 'stage-saved':
    case 'restore-saved':
    case 'clear-restore':
    case 'delete-saved':
    case 'save-copies':
    case 'discard-copies':
    case 'heal-entries':
    case 'prove-expansion':
    case 'force-start':
    case 'request-heal':
    case 'set-quota':
    case 'set-directory-quota':
    case 'change-session':
    case 'set-share':
    case 'repair-files':
    case 'level-copies':
    case 'create-session':
    case 'start-session':
    case 'create-snapshot':
    case 'delete-snapshot':
    case 'reclaim-space':
    case 'trim-thin-pool':
    case 'extend-thin-pool':
    case 'mark-directories':
    case 'resume-heals':
    case 'mark-changes':
    case 'approve-heal':
    case 'settle-crash':
    case 'count-waste':
    case 'check-waste':
    case 'check-open-files':
    case 'free-waste':
      // Never ordered: the simulation only expands volumes, which does not use these steps.
      return;
    default:
      unreachable(step);
  }
}

function setOption(pool: SyntheticPool, id: VolumeId, option: string, value: string): void {
  const volume = volumeWith(pool, id);
  volume.options = { ...volume.options, [option]: value };
  pool.revision += 1;
}

function volumeWith(pool: SyntheticPool, id: VolumeId): SyntheticVolume {
  return present(
    pool.volumes.find((volume) => volume.id === id),
    id,
  );
}
