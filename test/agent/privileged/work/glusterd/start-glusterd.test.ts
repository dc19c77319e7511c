// glusterd is started once, and what systemd says of a start that fails is passed on.
import { expect, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { Command } from '../../../../../shared/runtime/run-command.ts';
import { self } from '../../orders/make-order.ts';

const step = { kind: 'start-glusterd', server: self } as const;

/** A systemctl under which the unit is enabled and runs, or does not. */
function systemctl({ isEnabled = false, isActive = false, fails = '' }) {
  const calls: string[] = [];
  const unit = { isEnabled, isActive };
  const runCommand = async ({ args }: Command) => {
    const result = (code: number, stderr = '') => ({
      ...{ code, stderr, signal: null, stdout: '', isTimedOut: false, durationMs: 1 },
    });
    if (args[0] === 'is-enabled') return result(unit.isEnabled ? 0 : 1);
    if (args[0] === 'is-active') return result(unit.isActive ? 0 : 3);
    calls.push(args.join(' '));
    if (args[0] === 'reset-failed') return result(1, 'Unit glusterd.service not loaded.');
    if (fails !== '') return result(1, fails);
    Object.assign(unit, { isEnabled: true, isActive: true });
    return result(0);
  };
  let uuid = '00000000-0000-0000-0000-000000000000';
  const gluster = {
    readState: async () => ({ uuid }),
    change: async () => {
      uuid = 'b7f4c0de-0000-4000-8000-000000000001';
      return { kind: 'accepted', message: '' };
    },
  };
  return { calls, edges: { runCommand, gluster } as unknown as VerbEdges };
}

test.each([
  ['has never run', {}],
  ['runs, but would not after a boot', { isActive: true }],
  ['is enabled and does not run', { isEnabled: true }],
  ['runs and has never had a UUID', { isEnabled: true, isActive: true }],
])('one that %s is enabled and started', async (_, unit) => {
  const { calls, edges } = systemctl(unit);
  expect(await runStep(step, edges)).toMatchObject({ kind: 'done' });
  expect(await runStep(step, edges)).toEqual({ kind: 'done', message: 'already done' });
  expect(calls).toEqual(['reset-failed --quiet glusterd.service', 'enable --now --quiet glusterd.service']);
});

test('one that cannot be started says why', async () => {
  const { edges } = systemctl({ fails: 'Unit file glusterd.service does not exist.\n' });
  expect(await runStep(step, edges)).toEqual({
    kind: 'failed',
    message:
      'glusterd.service cannot be started (see /var/log/glusterfs/glusterd.log): Unit file glusterd.service does not exist.',
  });
});
