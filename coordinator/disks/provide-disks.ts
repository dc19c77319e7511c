// Carries out the orders for the disk provider, as agents do with theirs: look, act, look again. The disk is stored before the first call
// that may create it, so a crash or a lost answer never leaves an unknown disk.
import { formatBytes } from '../../shared/lib/bytes.ts';
import { describeError, errorCodeOf } from '../../shared/lib/errors.ts';
import { minuteMs } from '../../shared/lib/time.ts';
import type { Order, Outcome } from '../../shared/model/plan/order.ts';
import { type ProvidedDisk, slotOfDisk } from '../../shared/model/plan/provided-disk.ts';
import type { StepOf } from '../../shared/model/plan/step.ts';
import { whyNotPushed } from '../../shared/model/report/offered-slot.ts';
import { wait } from '../../shared/runtime/clock.ts';
import type { ListedDisk } from '../core/cluster/disks/disk-supply.ts';
import { type RecordEdges, recordRefusal, recordRequest, recordResult } from './disk-records.ts';
import type { DiskProvider } from './provider.ts';

/** Less than the longest run of a step (core/execution/latest-possible-end.ts), with the last call. */
export const limitMs = 8 * minuteMs;
const lookEveryMs = 5_000;
const mostChars = 4000;

type ProvideDisk = StepOf<'provide-disk'>;
type Result = Pick<Outcome, 'kind' | 'message'>;

export interface DiskEdges extends RecordEdges {
  readonly provider: DiskProvider;
  readonly list: DiskProvider['list'];
  /** Called before each call that changes a disk, because providers know no epochs. Throws unless this coordinator leads. */
  readonly confirmLead?: (() => void) | undefined;
  /** Receives the outcome of each order. */
  readonly answer: (outcome: Outcome) => void;
}

/** Returns a function that accepts the orders to carry out now. An order that is already in progress is not started again. */
export function createDiskMaker(edges: DiskEdges): (orders: readonly Order[]) => void {
  const { clock } = edges;
  /** The orders in progress, and whether they are still wanted. */
  const running = new Map<string, { isWithdrawn: boolean }>();

  async function run(order: Order, step: ProvideDisk): Promise<void> {
    const progress = { isWithdrawn: order.isWithdrawn === true };
    running.set(order.id, progress);
    const beganAt = clock.now();
    const result = await carryOut(step, progress, edges).catch((error: unknown): Result => {
      return {
        kind: isTemporary(error) ? 'busy' : 'failed',
        message: describeError(error).slice(0, mostChars),
      };
    });
    running.delete(order.id);
    const { id: orderId, plan, stepIndex, server } = order;
    edges.answer({ orderId, plan, stepIndex, server, ...result, beganAt, endedAt: clock.now() });
  }

  return (orders) => {
    for (const order of orders) {
      const progress = running.get(order.id);
      if (progress !== undefined) progress.isWithdrawn ||= order.isWithdrawn === true;
      else if (order.step.kind === 'provide-disk') void run(order, order.step);
    }
  };
}

async function carryOut(
  step: ProvideDisk,
  progress: { readonly isWithdrawn: boolean },
  edges: DiskEdges,
): Promise<Result> {
  const { name, server } = step;
  const endsAt = edges.clock.elapsed() + limitMs;
  let isAsked = false;
  /** The error of the call. The provider may have acted before it, so the next list decides. */
  let refusal: { readonly error: unknown } | null = null;
  for (;;) {
    const { disks } = await edges.list().catch((error: unknown) => {
      throw refusal === null ? error : refusal.error;
    });
    const [disk, ...others] = disks.filter((each) => each.name === name);
    if (others.length > 0) {
      const message = `the provider has ${others.length + 1} disks called ${name}: delete the unused ones there`;
      return { kind: 'failed', message };
    }
    if (disk !== undefined && disk.server !== server) {
      return { kind: 'failed', message: `the disk ${name} belongs to ${disk.server} and not to ${server}` };
    }
    const missing = whatIsMissing(step, disk);
    if (missing === null) {
      const result = finish(step, disk, disks, edges);
      if (refusal === null) return result;
      const remark = `the provider reported an error: ${describeError(refusal.error)}`;
      return { ...result, message: `${result.message}; ${remark}`.slice(0, mostChars) };
    }
    if (refusal !== null) {
      recordRefusal(step, disk?.isReady === true, edges);
      throw refusal.error;
    }
    // An empty disk of the same name would hide that the data is gone.
    if (disk === undefined && (edges.known(name)?.state ?? 'requested') !== 'requested') {
      const message = `the provider no longer lists the disk ${name}: check at the provider whether it still exists`;
      return { kind: 'failed', message };
    }
    // The look may have taken minutes, and an earlier call may have had an effect.
    if (progress.isWithdrawn) return { kind: 'busy', message: 'the order was withdrawn' };
    if (!isAsked) {
      const wanted = { name, server, sizeBytes: step.sizeBytes ?? disk?.sizeBytes ?? 0 };
      recordRequest(step, edges, disk === undefined);
      edges.confirmLead?.();
      try {
        await edges.provider[missing](wanted);
      } catch (error) {
        if (isTemporary(error)) throw error;
        refusal = { error };
      }
      isAsked = true;
      continue;
    }
    if (edges.clock.elapsed() >= endsAt) {
      const message = `the provider has not finished the disk ${name} within ${limitMs / minuteMs} min`;
      return { kind: 'failed', message };
    }
    await wait(edges.clock, lookEveryMs);
  }
}

/** Whether the order may be repeated. The provider may have acted nevertheless. */
function isTemporary(error: unknown): boolean {
  return ['command-timed-out', 'store-unavailable'].includes(errorCodeOf(error));
}

/** The next call; null if the disk is as wanted. One that is not ready may have been left unattached by a call that did not end. */
function whatIsMissing(
  { sizeBytes }: ProvideDisk,
  disk: ListedDisk | undefined,
): 'create' | 'enlarge' | 'remove' | null {
  if (sizeBytes === null) return disk === undefined ? null : 'remove';
  if (disk === undefined) return 'create';
  if (disk.sizeBytes < sizeBytes) return 'enlarge';
  return disk.isReady ? null : 'create';
}

function finish(
  step: ProvideDisk,
  disk: ListedDisk | undefined,
  listed: readonly ListedDisk[],
  edges: DiskEdges,
): Result {
  const { name } = step;
  if (disk === undefined) {
    recordResult(step, null, edges);
    return { kind: 'done', message: `the disk ${name} no longer exists` };
  }
  const { sizeBytes, serial } = disk;
  const found = { sizeBytes, serial, device: disk.device as ProvidedDisk['device'] };
  const why = whyNotPushed([slotOfDisk({ ...found, mountPoint: step.mountPoint })]);
  if (why !== null) {
    const message = `the provider does not identify the disk ${name} with a serial number or a device: ${why}`;
    return { kind: 'failed', message };
  }
  const twin = listed.find((other) => other !== disk && isSameDisk(other, disk));
  if (twin !== undefined) {
    const message = `the provider lists the same serial number or device for the disk ${name} as for the disk ${twin.name}`;
    return { kind: 'failed', message };
  }
  const isNew = disk.isNew === true && edges.known(name)?.isNew;
  recordResult(step, { ...found, ...(isNew && { isNew }) }, edges);
  return { kind: 'done', message: `the disk ${name} of ${formatBytes(sizeBytes)} exists` };
}

/** Whether their server cannot tell the two apart. */
function isSameDisk(one: ListedDisk, other: ListedDisk): boolean {
  return one.server === other.server && one.serial === other.serial && one.device === other.device;
}
