// The reserve of an expansion onto a root slot: what it costs, and when it is left for later.
import { expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { alikeServers, autoPolicy, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { onRoots } from '../../../support/clusters/root-disks.ts';
import { activate, createPool, runToEnd, stateOf } from '../../../support/plans/simulated-pool.ts';

/** Expands a volume on `disk` of two servers onto the root of a third, in mode auto. A proposal is approved. */
function expand(disk: string, freePercent: number, reserve: string | null = null) {
  const bricks = [`gluster1:${disk}/v`, `gluster2:${disk}/v`];
  const pool = createPool({
    servers: { ...alikeServers(2, { [disk]: { freePercent } }), gluster3: { root: { freePercent: 95 } } },
    volumes: { vol1: { kind: 'distribute', members: 1, bricks, reserve } },
  });
  const spec = { change: onRoots(), policies: { vol1: autoPolicy } };
  for (; pool.memory.plans.size === 0 && pool.now < morning + 600_000; pool.now += 60_000)
    activate(pool, spec);
  for (const { plan } of pool.memory.plans.values()) {
    const change = approvePlan(stateOf(pool, spec), { ...plan, who: 'ann' }, pool.now);
    if (change.ok) pool.memory = { ...pool.memory, plans: new Map([[plan.id, change.record]]) };
  }
  const { status, plan } = runToEnd(pool, spec);
  expect(status).toBe('done');
  return {
    ...plan,
    adding: plan.steps.find(({ kind }) => kind === 'add-brick'),
    text: plan.reasons.join('; '),
  };
}

test('the plan counts and names what the existing bricks lose', () => {
  const { adding, after, text } = expand('b1', 11.5);
  expect(adding).toMatchObject({ reservePercent: 10 });
  expect(after.freeBytes).toBe((1.5 + 1.5 + 85) * GiB);
  expect(text).toContain('fullest subvolume from 10.5% to 1.5%');
});

test.each([8, 2])(
  'roots with %i percent free are expanded without the reserve that would stop their writes',
  (free) => {
    const { adding, text } = expand('root', free);
    expect(adding).not.toHaveProperty('reservePercent');
    expect(text).toContain('too full for a storage.reserve of 10%');
  },
);

test('a volume that has its reserve loses nothing', () => {
  const { after, text } = expand('root', 14, '10');
  expect(after.freeBytes).toBe((4 + 4 + 85) * GiB);
  expect(text).not.toContain('storage.reserve');
});
