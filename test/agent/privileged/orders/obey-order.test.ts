// From a signed order to its outcome: what is admitted, what is answered again, and what a crash at any place leaves.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { openEpochStore } from '../../../../agent/privileged/host/epoch-store.ts';
import { generateSigningKeys, signAsCoordinator } from '../../../../shared/protocol/signing.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { self } from './make-order.ts';
import { createObeyerWorld, type ObeyerWorld, order, sign } from './obeyer-world.ts';

let world: ObeyerWorld;
beforeEach(async () => {
  world = await createObeyerWorld();
});
afterEach(() => world.remove());

test('an order is carried out, and its outcome says which, where and when', async () => {
  const { obeyer, close } = await world.open(() => 1_700_000_000_000);
  expect(await obeyer.obey(sign())).toEqual({
    orderId: order.id,
    plan: order.plan,
    stepIndex: 0,
    server: self,
    kind: 'done',
    message: expect.stringMatching(/^added 1 brick to dist\b/),
    beganAt: 1_700_000_000_000,
    endedAt: 1_700_000_000_000,
  });
  await close();
});

test('an order with another signature is not an outcome but an error, and leaves nothing', async () => {
  const { obeyer, close } = await world.open();
  const forged = signAsCoordinator(order, generateSigningKeys());
  await expect(obeyer.obey(forged)).rejects.toMatchObject({ code: 'order-refused' });
  expect(world.gluster.changes()).toEqual([]);
  expect((await openEpochStore(systemFilesystem, world.directory)).highest()).toBe(0);
  await close();
});

test('the same order again is answered with its outcome, over a restart and after the end of its ticket too', async () => {
  const first = await world.open();
  const outcome = await first.obeyer.obey(sign());
  expect(await first.obeyer.obey(sign())).toEqual(outcome);
  await first.close();
  const late = await world.open(() => order.deadline + 1);
  expect(await late.obeyer.obey(sign())).toEqual(outcome);
  expect(world.gluster.changes()).toHaveLength(1);
  await late.close();
});

test('the same order twice at once is carried out once', async () => {
  const { obeyer, close } = await world.open();
  const [one, two] = await Promise.all([obeyer.obey(sign()), obeyer.obey(sign())]);
  expect(one).toEqual(two);
  expect(world.gluster.changes()).toHaveLength(1);
  await close();
});

test('another order under a known id is refused, while that one runs, after it, and over a restart', async () => {
  const other = sign({ deadline: order.deadline + 1 });
  const refused = {
    code: 'order-refused',
    message: `this server has received another order with the id ${order.id}`,
  };
  const first = await world.open();
  const running = first.obeyer.obey(sign());
  await Promise.resolve();
  await expect(first.obeyer.obey(other)).rejects.toMatchObject(refused);
  const outcome = await running;
  await expect(first.obeyer.obey(other)).rejects.toMatchObject(refused);
  await first.close();
  const { obeyer, close } = await world.open();
  await expect(obeyer.obey(other)).rejects.toMatchObject(refused);
  expect(await obeyer.obey(sign())).toEqual(outcome);
  expect(world.gluster.changes()).toHaveLength(1);
  await close();
});

test('a lower epoch is refused from the moment a higher one was obeyed, over a restart too', async () => {
  const first = await world.open();
  await first.obeyer.obey(sign());
  await first.close();
  const { obeyer, records, close } = await world.open();
  const old = await obeyer.obey(sign({ id: 'old', epoch: 4 }));
  const why = 'epoch 4 is outdated: this server has accepted epoch 5';
  expect(old).toMatchObject({ kind: 'refused', message: why });
  expect(records).toEqual([
    { level: 'warn', fields: { orderId: 'old' }, message: `refused an order: ${why}` },
  ]);
  expect(world.gluster.changes()).toHaveLength(1);
  await close();
});

test('a refused order is not in the journal: it may come again in time', async () => {
  const late = await world.open(() => order.deadline + 1);
  expect(await late.obeyer.obey(sign())).toMatchObject({ kind: 'refused' });
  expect(late.records).toMatchObject([
    { level: 'warn', message: expect.stringMatching(/its ticket has expired/) },
  ]);
  await late.close();
  const { obeyer, close } = await world.open();
  expect(await obeyer.obey(sign())).toMatchObject({ kind: 'done' });
  await close();
});

test('a ninth order at once gets no outcome, because it may still begin when it is said again', async () => {
  const { obeyer, close } = await world.open();
  const outcomes = Array.from({ length: 9 }, (_, number) => obeyer.obey(sign({ id: `order-${number}` })));
  await expect(outcomes.pop()).rejects.toMatchObject({ code: 'privileged-unavailable' });
  expect((await Promise.all(outcomes)).map(({ kind }) => kind)).toEqual(Array(8).fill('done'));
  expect(await obeyer.obey(sign({ id: 'order-8' }))).toMatchObject({ kind: 'done' });
  await obeyer.idle();
  await close();
});

test('an order that cannot be journaled is not begun', async () => {
  const { obeyer, close } = await world.open();
  await close();
  await expect(obeyer.obey(sign())).rejects.toThrow();
  expect(world.gluster.changes()).toEqual([]);
});

describe('a process that is killed', () => {
  const places: [string, 'kill-before' | 'kill-after' | null, number][] = [
    ['before-epoch', null, 1],
    ['after-epoch', null, 1],
    ['before-begin', null, 1],
    ['after-begin', null, 1],
    ['before the change', 'kill-before', 2],
    ['after the change', 'kill-after', 1],
    ['before-end', null, 1],
    ['after-end', null, 1],
  ];
  test.each(places)(
    '%s has the order done when it is asked again, and once',
    async (place, kill, changes) => {
      if (kill) world.gluster.set({ [kill]: '' });
      expect(signalThatEnds(place)).toBe('SIGKILL');
      const again = await world.open();
      const outcome = await again.obeyer.obey(sign());
      expect(outcome).toMatchObject({ orderId: order.id, kind: 'done' });
      await again.close();
      const later = await world.open();
      expect(await later.obeyer.obey(sign())).toEqual(outcome);
      await later.close();
      expect(world.gluster.changes()).toHaveLength(changes);
      expect((await openEpochStore(systemFilesystem, world.directory)).highest()).toBe(5);
    },
  );

  test('while its order ran tells what is there when the order is too late to be tried again', async () => {
    world.gluster.set({ 'kill-before': '' });
    expect(signalThatEnds('')).toBe('SIGKILL');
    const late = await world.open(() => order.deadline + 1);
    const outcome = await late.obeyer.obey(sign());
    expect(outcome).toMatchObject({
      kind: 'unknown',
      message: expect.stringContaining('the effect is not there now'),
    });
    await late.close();
  });

  test('after its change tells that it is done, although the order is too late', async () => {
    world.gluster.set({ 'kill-after': '' });
    expect(signalThatEnds('')).toBe('SIGKILL');
    const late = await world.open(() => order.deadline + 1);
    expect(await late.obeyer.obey(sign())).toMatchObject({ kind: 'done' });
    await late.close();
  });
});

/** Runs a process that obeys the order; the signal that ended it. */
function signalThatEnds(place: string): string | null {
  const script = join(import.meta.dirname, 'obey-once.ts');
  const args = [script, world.directory, world.gluster.command, join(world.directory, 'key'), place];
  const child = spawnSync(process.execPath, args, { input: JSON.stringify(sign()), encoding: 'utf8' });
  if (child.signal === null) throw new Error(`it was not killed: ${child.stdout} ${child.stderr}`);
  return child.signal;
}
