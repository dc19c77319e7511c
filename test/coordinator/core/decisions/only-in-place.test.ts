// A full subvolume that neither new bricks nor a rebalance can relieve is expanded in place once its disks are larger.
import { expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { defaultPolicy } from '../../../../shared/model/policy.ts';
import { alikeServers, type ClusterSpec } from '../../../support/cluster-builder.ts';
import { decide, uneven } from '../../../support/decided-growth.ts';
import { activate, createPool, stateOf } from '../../../support/simulated-pool.ts';

const small = { b1: { freePercent: 3 }, b2: { freePercent: 90 }, b3: {} };
const larger = { ...small, b1: { ...small.b1, deviceGiB: 200 } };
const sharded = (servers: ClusterSpec['servers']): ClusterSpec => ({
  servers,
  volumes: { vol1: { ...uneven(3, 90).volumes.vol1!, options: { 'features.shard': 'on' } } },
});

test('a sharded volume gets a proposal that lasts and can be approved', () => {
  const pool = createPool(sharded(alikeServers(2, larger)));
  for (let turn = 0; turn < 3; turn += 1) activate(pool, { policies: { vol1: {} } });
  const [record, ...others] = pool.memory.plans.values();
  expect(others).toEqual([]);
  const { id, hash, steps } = record!.plan;
  expect(steps.map(({ kind }) => kind)).toEqual(['grow-filesystem', 'grow-filesystem']);
  expect(approvePlan(stateOf(pool), { id, hash, who: 'ada' }, pool.now)).toMatchObject({ ok: true });
});

test('so does a volume with balance.mode=off', () => {
  const cluster = { ...uneven(3, 90), servers: alikeServers(2, larger) };
  const { plan } = decide(cluster, { balance: { ...defaultPolicy.balance, mode: 'off' } });
  expect(plan?.steps[0]?.kind).toBe('grow-filesystem');
});

test.each([
  ['only one copy has a larger disk', { gluster1: larger, gluster2: small }, {}],
  [
    'the other subvolume has larger disks',
    alikeServers(2, { ...small, b2: { ...small.b2, deviceGiB: 200 } }),
    {},
  ],
  [
    'a limit forbids it',
    alikeServers(2, larger),
    { limits: { ...defaultPolicy.limits, maxSizeBytes: 250 * 1024 ** 3 } },
  ],
])('nothing is planned if %s', (_, servers, policy) => {
  expect(decide(sharded(servers), policy)).toMatchObject({ plan: null, decision: { kind: 'nothing-to-do' } });
});
