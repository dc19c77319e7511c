// The extension of a thin pool does not wait for other orders of its server.
import { expect, onTestFinished, test } from 'vitest';
import type { MountTable } from '../../../../shared/lib/mount-table.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { createObeyerWorld, order, sign } from './obeyer-world.ts';

test('an extension ends while a trim and another order hang', async () => {
  const world = await createObeyerWorld();
  onTestFinished(() => world.remove());
  const mounts = Promise.withResolvers<MountTable>();
  const { obeyer, close } = await world.open(undefined, undefined, {
    readMounts: () => mounts.promise,
    runCommand: (command) => runCommand({ ...command, file: 'echo', args: ['thin-pool 8 4'] }),
  });
  const obey = (id: string, step: object) =>
    obeyer.obey(sign({ id, step: { ...order.step, ...step } as Step }));
  const hanging = [
    obey('order-1', { kind: 'reclaim-space', mountPoint: '/b' }),
    obey('order-2', { kind: 'trim-thin-pool', pool: 'vg/pool', mountPoints: ['/b'] }),
  ];
  const extension = { kind: 'extend-thin-pool', pool: 'vg/pool', dataBytes: 8, metadataBytes: 4 };
  expect(await obey('order-3', extension)).toMatchObject({ kind: 'done' });
  mounts.reject(new Error('unreadable'));
  expect(await Promise.all(hanging)).toMatchObject([{ kind: 'busy' }, { kind: 'busy' }]);
  await close();
});
