// A full subvolume that neither new bricks nor a rebalance can relieve is expanded in place once its disks are larger.
import { expect, test } from 'vitest';
import { subvolumeKeyAt } from '../../../../coordinator/core/cluster/subvolume-key.ts';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../../support/clusters/history-of.ts';
import { decide, uneven } from '../../../support/plans/decided-growth.ts';
import { activate, createPool, stateOf } from '../../../support/plans/simulated-pool.ts';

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

test('the long history of the emptier subvolume does not delay it', () => {
  const cluster = sharded(alikeServers(2, larger));
  const { volume } = viewCluster(buildState(cluster), morning).volumes[0]!;
  const hoursAgo = Array.from({ length: 28 * 24 }, (_, ago) => ago).reverse();
  const rising = (usedGiB: number) =>
    historyOf(
      hoursAgo.map((ago) => ({
        at: morning - ago * hourMs,
        usedBytes: (usedGiB - ago / 100) * GiB,
        sizeBytes: 100 * GiB,
      })),
    );
  const histories = new Map([97, 10].map((used, at) => [subvolumeKeyAt(volume, at), rising(used)]));
  const { plan } = decide(cluster, { forecast: defaultPolicy.forecast }, { rest: { histories } });
  expect(plan?.steps[0]?.kind).toBe('grow-filesystem');
});

test('a volume with balance.mode=off is expanded in place too', () => {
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
