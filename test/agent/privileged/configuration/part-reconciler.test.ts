// One part of the configuration whose writing goes wrong in an unexpected way.
import { expect, test } from 'vitest';
import type { Part } from '../../../../agent/privileged/configuration/part.ts';
import { createPartReconciler } from '../../../../agent/privileged/configuration/part-reconciler.ts';
import { AssertionError } from '../../../../shared/lib/assert.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';

const log = { debug() {}, info() {}, warn() {}, error() {} };
const wanted = { content: [], generation: 1 };
const policy = { wasApplied: false, drift: 'repair' } as const;

function reconcilerOf(write: () => never) {
  const part: Part<'mounts'> = {
    name: 'what is mounted',
    begin: async () => {},
    look: async () => ({ kind: 'differs', difference: ['- a'], facts: { mounts: [] } }),
    write: async () => write(),
    stop: async () => {},
  };
  return createPartReconciler(part, { clock: createManualClock(1_000), log });
}

test('a write that throws is told with its cause, and stops nothing else', async () => {
  const reconciler = reconcilerOf(() => {
    throw new Error('cannot write it', { cause: new Error('no space left on device') });
  });
  expect(await reconciler.reconcile(wanted, policy)).toBe(false);
  expect(await reconciler.look(wanted, false)).toMatchObject({
    ...{ state: 'refused', problem: 'cannot write it: no space left on device', difference: ['- a'] },
  });
});

test('a bug in it is not hidden', async () => {
  const reconciler = reconcilerOf(() => {
    throw new AssertionError('never');
  });
  await expect(reconciler.reconcile(wanted, policy)).rejects.toThrow(AssertionError);
});
