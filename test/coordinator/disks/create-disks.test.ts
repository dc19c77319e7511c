// Orders for logical volumes go to the servers, and others to the provider. Each disk is stored before its order leaves.
import { expect, test } from 'vitest';
import { createDisks, type DiskSetup } from '../../../coordinator/disks/create-disks.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { AbsolutePath, PlanId, ServerName } from '../../../shared/model/names.ts';
import type { Order, Outcome } from '../../../shared/model/plan/order.ts';
import type { ProvidedDisk } from '../../../shared/model/plan/provided-disk.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const limits = {
  sizeBytes: 1024 ** 3,
  maxSizeBytes: 1024 ** 3,
  disksPerServer: 4,
  monthlyCost: null,
  volumeGroup: 'fast-disks',
};

function setUp(setup: DiskSetup | null) {
  const stored = new Map<string, ProvidedDisk>();
  const answers: Outcome[] = [];
  let isFull = false;
  const disks = createDisks({
    ...{ setup, clock: createManualClock(), onChange: () => {}, answer: (outcome) => answers.push(outcome) },
    known: (name) => stored.get(name),
    save(disk) {
      if (isFull) throw new MortarError('store-unavailable', 'the disk is full');
      stored.set(disk.name, disk);
    },
  });
  const fill = () => {
    isFull = true;
  };
  return { disks, stored, answers, fill };
}

const server = 'gluster1' as ServerName;
const stepWith = (change: Partial<StepOf<'provide-disk'>> = {}): StepOf<'provide-disk'> => ({
  ...{ kind: 'provide-disk', server, name: 'mortar-1', mountPoint: '/bricks/mortar-1' as AbsolutePath },
  ...{ sizeBytes: 1024 ** 3, volumeGroup: 'fast-disks', ...change },
});
const orderFor = (step: Order['step']): Order => ({
  ...{ id: '1.disks-vol1.0.1', epoch: 1, plan: 'disks-vol1' as PlanId, stepIndex: 0 },
  ...{ server, issuedAt: 0, deadline: 60_000, step },
});

test('a logical volume is stored before its order, and declared by the path that udev gives it', () => {
  const { disks, stored } = setUp({ limits, provider: null });
  const order = orderFor(stepWith());
  expect(disks.take([order])).toEqual([order]);
  expect(stored.get('mortar-1')).toMatchObject({ state: 'requested', device: null });
  disks.settle(stepWith());
  expect(stored.get('mortar-1')).toMatchObject({
    ...{ state: 'attached', device: '/dev/disk/by-id/dm-name-fast--disks-mortar--1' },
  });
  disks.take([orderFor(stepWith({ sizeBytes: null }))]);
  expect(stored.get('mortar-1')).toMatchObject({ state: 'leaving' });
  disks.settle(stepWith({ sizeBytes: null }));
  expect(stored.get('mortar-1')).toMatchObject({ state: 'removed' });
});

test('while nothing can be saved, its order is not sent', () => {
  const { disks, fill } = setUp({ limits, provider: null });
  fill();
  expect(disks.take([orderFor(stepWith())])).toEqual([]);
});

test('an order for a provider that is no longer configured fails with the reason', () => {
  const { disks, answers } = setUp(null);
  expect(disks.take([orderFor(stepWith({ volumeGroup: null }))])).toEqual([]);
  const message = 'no disk provider is configured in coordinator.toml';
  expect(answers).toMatchObject([{ kind: 'failed', message }]);
});
