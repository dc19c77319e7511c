// Simulates the effect of orders on a synthetic pool: immediate and always successful. The core decides whether an order is allowed.
import { present } from '../../../shared/lib/assert.ts';
import type { AbsolutePath, VolumeId } from '../../../shared/model/names.ts';
import { placeOf } from '../../../shared/model/plan/brick-name.ts';
import type { Order, Outcome } from '../../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Advance } from '../execution/advance-plan.ts';
import { ruleOf } from '../execution/step-rules.ts';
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

function mayWait(pool: SyntheticPool, step: Step): boolean {
  if (ruleOf(step).window === undefined || !('volume' in step)) return false;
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
    case 'fix-layout': {
      const volume = volumeWith(pool, step.volumeId);
      volume.rebalances += 1;
      pool.revision += 1;
      for (const subvolume of volume.subvolumes) subvolume.isInLayout = true;
      return;
    }
    case 'rebalance': {
      const { move: id = '', volume: name, volumeId, path = '/' as AbsolutePath } = step;
      const volume = volumeWith(pool, volumeId);
      const bytes = Math.round(spreadEvenly(volume, usedBytesOf(volume)));
      volume.move = {
        id,
        volume: name,
        volumeId,
        path,
        status: 'done',
        files: 0,
        bytes,
        failures: 0,
        message: '',
      };
      pool.revision += 1;
      return;
    }
    case 'set-throttle':
      setOption(pool, step.volumeId, 'cluster.rebal-throttle', step.throttle);
      return;
    case 'set-option':
      setOption(pool, present(step.volumeId, step.volume), step.option, step.value);
      return;
    default:
    // The other steps of expansions and rebalances change nothing that is simulated.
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
