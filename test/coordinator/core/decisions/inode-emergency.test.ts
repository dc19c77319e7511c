// An emergency of inodes shortens the waits, but adds no bricks that would not help.
import { expect, test } from 'vitest';
import { hourMs } from '../../../../shared/lib/time.ts';
import { alikeServers, autoBalance, autoPolicy } from '../../../support/clusters/cluster-builder.ts';
import { activate, createPool, finishRebalances } from '../../../support/plans/simulated-pool.ts';

test('a subvolume that stays short of inodes is rebalanced once', () => {
  const pool = createPool({
    servers: alikeServers(1, {
      b1: { freePercent: 50, freeInodesPercent: 4 },
      b2: { freePercent: 50 },
      b3: {},
    }),
    volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1-1', 'gluster1:b2/vol1-2'] } },
  });
  for (let turn = 0; turn < 30; turn += 1) {
    activate(pool, { policies: { vol1: { ...autoPolicy, balance: autoBalance } } });
    finishRebalances(pool);
    pool.now += turn < 20 ? 5_000 : hourMs;
  }
  expect([...pool.memory.plans.values()].map(({ plan }) => plan.goal.kind)).toEqual(['rebalance']);
});
