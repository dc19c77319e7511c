// A slot that becomes unusable after its expansion has started.
import { expect, test } from 'vitest';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { directory, policies, poolAt, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { activate, answer } from '../../../support/plans/simulated-pool.ts';

/** The plan and the remedies, `seconds` after the agent has refused the directory. */
function afterRefusal(b2: DiskSpec, seconds: number) {
  const { pool, order } = poolAt(directory);
  pool.cluster.servers[order.server] = { ...pool.cluster.servers[order.server], b2 };
  answer(pool, 'refused');
  for (let passed = 0; passed < seconds; passed += 10) {
    activate(pool, { policies });
    pool.now += 10_000;
  }
  const { findings } = activate(pool, { policies });
  return { ...recordOf(pool), remedies: new Map(findings.map(({ code, remedy }) => [code, remedy])) };
}

test('a read-only slot fails the plan at once, and nothing advises to wipe it', () => {
  const problem = { code: 'read-only', sentence: 'it is read-only' } as const;
  const { status, message, remedies } = afterRefusal({ isReadOnly: true, problem }, 10);
  expect([status, message]).toEqual(['failed', 'the slot gluster2:/bricks/b2: it is read-only']);
  expect(remedies.get('slot-refused')).toMatch(/^Check dmesg on gluster2\./);
});

test.each([
  [30, /^No action required/],
  [90, /^Fix what the plan waits for/],
])('the remedy of the volume after a wait of %i s for an unmounted slot', (seconds, remedy) => {
  const { status, remedies } = afterRefusal({ isMounted: false }, seconds);
  expect(status).toBe('running');
  expect(remedies.get('volume-low-on-space')).toMatch(remedy);
});
