// Connects the disk provider with the coordinator: orders for it are carried out here instead of on a server, and every change of a disk is
// stored.
import { isUnsaved } from '../../shared/lib/errors.ts';
import type { Order, Outcome } from '../../shared/model/plan/order.ts';
import type { ProvidedDisk } from '../../shared/model/plan/provided-disk.ts';
import type { StepOf } from '../../shared/model/plan/step.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import type { ListedDisk } from '../core/cluster/disks/disk-supply.ts';
import type { State } from '../core/cluster/state.ts';
import {
  pathOfLogicalVolume,
  recordListing,
  recordRequest,
  recordResult,
  recordUse,
} from './disk-records.ts';
import { createDiskMaker, limitMs } from './provide-disks.ts';
import type { DiskProvider } from './provider.ts';
import { createSupplyWatch, type DiskLimits } from './watch-supply.ts';

export interface DiskSetup {
  readonly limits: DiskLimits;
  /** Null if the servers create the disks in their volume group. */
  readonly provider: DiskProvider | null;
}

/** Without a `setup`, no disks are created. */
export function createDisks(edges: {
  setup: DiskSetup | null;
  clock: Clock;
  known: (name: string) => ProvidedDisk | undefined;
  /** All stored disks. */
  all?: () => Iterable<ProvidedDisk>;
  /** Stores the disk durably and in the state. */
  save: (disk: ProvidedDisk) => void;
  onChange: () => void;
  answer: (outcome: Outcome) => void;
  confirmLead?: (() => void) | undefined;
}) {
  const { setup, clock } = edges;
  let isStopped = false;
  /** The last epoch of the previous leader, and until when its calls may run, on the monotonic clock. */
  let inherited = { epoch: 0, endsAt: Number.NEGATIVE_INFINITY };
  // A call that was stopped with the coordinator has not failed. The next coordinator repeats its order.
  const answer = (outcome: Outcome): void => {
    if (!isStopped) edges.answer(outcome);
  };
  const onList = (before: readonly ListedDisk[], listed: readonly ListedDisk[]): void => {
    if (!isStopped) isStored(() => recordListing(before, listed, edges));
  };
  const watch = setup === null ? null : createSupplyWatch({ ...edges, ...setup, onList });
  const make =
    watch === null || setup?.provider == null
      ? refuseAll
      : createDiskMaker({ ...edges, answer, provider: setup.provider, list: watch.list });

  /** A provider that is no longer configured cannot finish its orders. */
  function refuseAll(orders: readonly Order[]): void {
    for (const { id: orderId, plan, stepIndex, server } of orders) {
      const [beganAt, message] = [clock.now(), 'no disk provider is configured in coordinator.toml'];
      answer({ orderId, plan, stepIndex, server, kind: 'failed', message, beganAt, endedAt: beganAt });
    }
  }

  return {
    supply: (): State['diskSupply'] => watch?.supply(),
    /** Accepts the orders for the provider and returns the others, which are for the servers. */
    take(orders: readonly Order[]): Order[] {
      const [own, others]: [Order[], Order[]] = [[], []];
      for (const order of orders) {
        const { step } = order;
        if (step.kind === 'make-brick-directory') isStored(() => recordUse(step, edges.all?.() ?? [], edges));
        const isOwn = step.kind === 'provide-disk' && step.volumeGroup === null;
        if (isOwn) own.push(order);
        // While nothing can be saved, the order is not sent.
        else if (step.kind !== 'provide-disk' || isStored(() => recordRequest(step, edges)))
          others.push(order);
      }
      make(own.filter(({ epoch }) => epoch > inherited.epoch || clock.elapsed() >= inherited.endsAt));
      return others;
    },
    /** Leaves the orders up to `epoch` unanswered while another machine may still be carrying them out. */
    inherit(epoch: number): void {
      inherited = { epoch, endsAt: clock.elapsed() + limitMs };
    },
    /** Stores the result of a step that a server has carried out. */
    settle(step: StepOf<'provide-disk'>): void {
      const { volumeGroup, name, sizeBytes } = step;
      if (volumeGroup === null) return;
      const device = pathOfLogicalVolume(volumeGroup, name);
      recordResult(step, sizeBytes === null ? null : { sizeBytes, serial: null, device }, edges);
    },
    start(stack: ReleaseStack): void {
      watch?.start();
      stack.defer('the disk provider', () => {
        isStopped = true;
        setup?.provider?.stop();
        return watch?.stop();
      });
    },
  };
}

/** Runs `record`. Returns false if nothing can be saved now. */
function isStored(record: () => void): boolean {
  try {
    record();
    return true;
  } catch (error) {
    if (!isUnsaved(error)) throw error;
    return false;
  }
}
