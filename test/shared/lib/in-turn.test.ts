// Tasks that take turns.
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { createInTurn } from '../../../shared/lib/in-turn.ts';

test('a task waits for the one before it, and runs although that has failed', async () => {
  const inTurn = createInTurn();
  const gate = Promise.withResolvers<void>();
  let hasRun = false;
  const first = inTurn(() => gate.promise);
  const second = inTurn(() => (hasRun = true));
  await setImmediate();
  expect(hasRun).toBe(false);
  gate.reject(new Error('the disk is full'));
  await expect(first).rejects.toThrow('the disk is full');
  expect(await second).toBe(true);
});
