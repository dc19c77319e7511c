// `mortar heals` leads from a backlog to the copies of a file.
import { expect, onTestFinished, test } from 'vitest';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { disputed, entry, gfidOf, inspectedState } from '../../support/reports/inspected-state.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

async function shown(state: State, line: string): Promise<string> {
  const { served, url } = await serveOnPort(state);
  onTestFinished(() => served.api.close());
  const { stdout, stderr } = await runMortar(line.split(' '), { url });
  return (stdout + stderr).replaceAll(/ +/g, ' ');
}

test('backlog, trend, and split-brain before older entries', async () => {
  const old = { gfid: gfidOf(5), path: 'old' };
  const state = inspectedState(
    [
      [entry({ data: [2] }, {}, { ...old, markedSince: 0 }), disputed[0]],
      [entry({}, {}, old), disputed[1]],
    ],
    {},
    { pendingHeals: 507 },
  );
  const text = await shown(state, 'heals');
  expect(text).toContain('vol1 gluster1:/bricks/b1/vol1 2 shrinking by 2.5 per minute\n');
  expect(text).toContain('vol1 gluster2:/bricks/b1/vol1 507 growing by 250 per minute\n');
  expect(text).toMatch(/^\/a .* split-brain: different content\n\/old .* queued for the self-heal daemon$/m);
  expect(text).toContain(
    'For more: mortar volume heals vol1\nTo compare the copies: mortar repair split-brain vol1\n',
  );
});

test('the repair shows each copy and the choices', async () => {
  const text = await shown(inspectedState(disputed), 'repair split-brain vol1');
  expect(text).toContain('gluster1:/bricks/b1/vol1 file 20 B 2026-11-21 09:59:00Z 33:34 0644 possible\n');
  expect(text).toContain('--keep gluster1:/bricks/b1/vol1 | gluster2:/bricks/b1/vol1 | newest | largest');
});

test('an unknown number is not zero', async () => {
  expect(await shown(inspectedState([[], []]), 'heals vol1')).toBe('No pending heals.\n');
  expect(await shown(inspectedState([[], []], {}, { pendingHeals: null }), 'heals vol1')).toContain(
    'vol1 unknown',
  );
});

test('a misspelt volume is refused', async () => {
  expect(await shown(inspectedState([[], []]), 'heals vol9')).toMatch(/^mortar: .*vol9/);
});
