// The units of mounts are only read for a repair.
import { expect, onTestFinished, test, vi } from 'vitest';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createMachine, keep, wanted } from './part-on-stand-in.ts';

test('reads no unit while all mounts respond', async () => {
  const machine = createMachine();
  onTestFinished(machine.stop);
  const lstat = vi.fn(systemFilesystem.lstat);
  const part = machine.create({ ...systemFilesystem, lstat });
  await keep(part, wanted(machine.mount()));
  await machine.pass(part, 10_000);
  lstat.mockClear();
  await machine.pass(part, 10_000);
  expect(lstat).not.toHaveBeenCalled();
  machine.answers.set(machine.films, { kind: 'failed', message: 'stat: Input/output error' });
  await machine.pass(part, 10_000);
  expect(lstat).toHaveBeenCalled();
});
