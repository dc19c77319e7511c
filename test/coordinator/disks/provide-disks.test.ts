// Orders for a provider whose list contradicts its exit codes or the stored disks.
import { expect, onTestFinished, test } from 'vitest';
import type { ListedDisk } from '../../../coordinator/core/cluster/disks/disk-supply.ts';
import { createDisks } from '../../../coordinator/disks/create-disks.ts';
import type { DiskProvider } from '../../../coordinator/disks/provider.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { PlanId } from '../../../shared/model/names.ts';
import type { Order, Outcome } from '../../../shared/model/plan/order.ts';
import { type ProvidedDisk, slotOfDisk } from '../../../shared/model/plan/provided-disk.ts';
import { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { GiB } from '../../support/clusters/cluster-builder.ts';
import { diskSupply, providedDisk } from '../../support/clusters/disk-supply.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const [name, attached] = providedDisk('gluster1', 1);
const { server, mountPoint } = attached;
const listed: ListedDisk = { name, server, sizeBytes: 100 * GiB, isReady: true, serial: name, device: null };

/** Every call but `list` fails. `list` answers with `lists` in turn and repeats the last one; null is a failure. */
function setUp(disk: ProvidedDisk | undefined, ...lists: (ListedDisk[] | null)[]) {
  const clock = createManualClock();
  const calls: string[] = [];
  const answers: Outcome[] = [];
  /** The number of calls before each. */
  const confirmations: number[] = [];
  let stored = disk;
  const refuse = (call: string) => async () => {
    calls.push(call);
    throw new MortarError('command-failed', `${call} was refused`);
  };
  const provider: DiskProvider = {
    async list() {
      const disks = lists.length > 1 ? lists.shift() : lists[0];
      if (disks == null) throw new MortarError('command-failed', 'list was refused');
      return { disks, price: null };
    },
    ...{ create: refuse('create'), enlarge: refuse('enlarge'), remove: refuse('remove'), stop() {} },
  };
  const disks = createDisks({
    ...{ setup: { limits: diskSupply, provider }, clock, onChange() {} },
    confirmLead: () => confirmations.push(calls.length),
    answer: (outcome) => answers.push(outcome),
    known: (wanted) => (wanted === name ? stored : undefined),
    all: () => (stored === undefined ? [] : [stored]),
    save(changed) {
      stored = changed;
    },
  });
  async function order(sizeBytes: number | null): Promise<Outcome | undefined> {
    const step = { kind: 'provide-disk', server, name, mountPoint, sizeBytes, volumeGroup: null } as const;
    const plan = 'disks-vol1' as PlanId;
    disks.take([{ id: '1', epoch: 1, plan, stepIndex: 0, server, issuedAt: 0, deadline: 60_000, step }]);
    await clock.advance(1000);
    return answers.at(-1);
  }
  async function watch(): Promise<void> {
    const stack = new ReleaseStack();
    disks.start(stack);
    onTestFinished(() => void stack.release());
    await clock.advance(6 * minuteMs);
  }
  return {
    order,
    take: disks.take,
    watch,
    calls,
    confirmations,
    clock,
    inherit: disks.inherit,
    stored: () => stored,
  };
}

test.each<[string, ListedDisk[], string]>([
  ['neither serial nor device', [{ ...listed, serial: null }], 'does not identify the disk'],
  ['the serial of another disk', [listed, { ...listed, name: 'other' }], 'as for the disk other'],
])('a disk with %s is not offered for formatting', async (_, disks, why) => {
  const { order, stored } = setUp({ ...attached, state: 'requested' }, disks);
  expect(await order(100 * GiB)).toMatchObject({ kind: 'failed', message: expect.stringContaining(why) });
  expect(stored()?.state).toBe('requested');
});

test('a disk that the provider no longer lists is not created again', async () => {
  const { order, calls, stored } = setUp(attached, []);
  const message = expect.stringContaining(`the provider no longer lists the disk ${name}`);
  expect(await order(200 * GiB)).toMatchObject({ kind: 'failed', message });
  expect(calls).toEqual([]);
  expect(stored()).toEqual(attached);
});

test('a request with a corrected size replaces the stored one', async () => {
  const { order, stored } = setUp({ ...attached, state: 'requested', sizeBytes: 500 * GiB }, []);
  expect(await order(100 * GiB)).toMatchObject({ kind: 'failed', message: 'create was refused' });
  expect(stored()).toMatchObject({ state: 'requested', sizeBytes: 100 * GiB });
});

test('a disk whose removal is refused stays in use', async () => {
  const { order, stored } = setUp(attached, [listed]);
  expect(await order(null)).toMatchObject({ kind: 'failed', message: 'remove was refused' });
  expect(stored()?.state).toBe('attached');
});

test('a disk that a refused removal has detached is no longer offered to its server', async () => {
  const { order, stored } = setUp(attached, [listed], [{ ...listed, isReady: false }]);
  expect(await order(null)).toMatchObject({ kind: 'failed', message: 'remove was refused' });
  expect(stored()?.state).toBe('requested');
});

test('a requested disk whose removal is refused is still not offered to its server', async () => {
  const { order, stored } = setUp({ ...attached, state: 'requested', serial: null }, [listed]);
  expect(await order(null)).toMatchObject({ kind: 'failed', message: 'remove was refused' });
  expect(stored()?.state).toBe('requested');
});

test('a removal with an unknown result is settled by a later list', async () => {
  const { order, watch, stored } = setUp(attached, [listed], null, []);
  expect(await order(null)).toMatchObject({ kind: 'failed', message: 'remove was refused' });
  expect(stored()?.state).toBe('leaving');
  await watch();
  expect(stored()?.state).toBe('removed');
});

test('an enlargement that ends after its plan has failed is stored', async () => {
  const { order, watch, stored } = setUp(attached, [listed], [listed], [{ ...listed, sizeBytes: 200 * GiB }]);
  expect(await order(200 * GiB)).toMatchObject({ kind: 'failed', message: 'enlarge was refused' });
  await watch();
  expect(stored()).toMatchObject({ state: 'attached', sizeBytes: 200 * GiB });
});

test.each<[string, ProvidedDisk, ListedDisk[]]>([
  ['a disk in use that is missing', attached, []],
  ['a disk that it shows smaller', attached, [{ ...listed, sizeBytes: GiB }]],
  ['a disk of another server', attached, [{ ...listed, server: 'gluster2', sizeBytes: 200 * GiB }]],
  ['a logical volume', { ...attached, state: 'leaving', volumeGroup: 'bricks' }, []],
])('the list does not change %s', async (_, disk, disks) => {
  const { watch, stored } = setUp(disk, disks);
  await watch();
  expect(stored()).toEqual(disk);
});

test('an order of the previous leader is answered only after it can have ended there, and each call is fenced', async () => {
  const { order, calls, confirmations, clock, inherit } = setUp(attached, [listed]);
  inherit(1);
  expect([await order(200 * GiB), calls]).toEqual([undefined, []]);
  await clock.advance(8 * minuteMs);
  await order(200 * GiB);
  expect([calls, confirmations]).toEqual([['enlarge'], [0]]);
});

const created = { ...listed, isNew: true };

test.each<[string, ListedDisk[][], true | undefined]>([
  ['was created for this order', [[], [created]], true],
  ['is a spare that a program assigns', [[], [listed]], undefined],
  ['has a lasting name', [[], [{ ...created, serial: null, device: '/dev/disk/by-id/virtio-1' }]], true],
  ['has a name that another can get', [[], [{ ...created, serial: null, device: '/dev/sdb' }]], undefined],
  ['existed before', [[created]], undefined],
  ['existed before, and was detached', [[{ ...created, isReady: false }], [created]], undefined],
])('a disk that %s is offered as new or not', async (_, lists, isNew) => {
  const { order, stored } = setUp(undefined, ...lists);
  await order(100 * GiB);
  expect(stored()?.state).toBe('attached');
  expect(slotOfDisk(stored() as ProvidedDisk).disk?.newSince).toBe(isNew && stored()?.changedAt);
});

test('a disk is never new again after its first brick', async () => {
  const { order, take, stored } = setUp(undefined, [], [created]);
  await order(100 * GiB);
  const step = { kind: 'make-brick-directory', server, mountPoint };
  expect(take([{ step } as Order])).toHaveLength(1);
  await order(100 * GiB);
  expect(stored()).not.toHaveProperty('isNew');
});
