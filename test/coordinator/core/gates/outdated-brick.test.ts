// A server whose brick has missed changes does not add bricks.
import { expect, test } from 'vitest';
import { whyBrickOutdated } from '../../../../coordinator/core/gates/outdated-brick.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  morning,
  onServer,
} from '../../../support/clusters/cluster-builder.ts';
import { activate, createPool, runToEnd, type SimulatedPool } from '../../../support/plans/simulated-pool.ts';
import { bricks, healing } from '../../../support/reports/section-changes.ts';
import { all } from '../health/cause-states.ts';

const policies = { vol1: autoPolicy };
const change = healing('vol1', 'gluster1');
const fullPool = () =>
  createPool({
    servers: alikeServers(3, { b1: { freePercent: 8 }, b2: {} }),
    volumes: {
      vol1: { kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/vol1-1`) },
    },
  });
const orderedToAdd = ({ orders }: SimulatedPool) =>
  orders.flatMap(({ step }) => (step.kind === 'add-brick' ? step.server : []));

function pass(pool: SimulatedPool, seconds: number, spec: Parameters<typeof activate>[1]): void {
  for (let second = 0; second < seconds; second++) {
    activate(pool, spec);
    pool.now += 1000;
  }
}

test('a new plan chooses another server', () => {
  const pool = fullPool();
  expect(runToEnd(pool, { policies, change }).status).toBe('done');
  expect(orderedToAdd(pool)).toEqual(['gluster2']);
});

test('a running plan waits for the heal', () => {
  const pool = fullPool();
  pass(pool, 1, { policies });
  pass(pool, 60, { policies, change });
  expect(orderedToAdd(pool)).toEqual([]);
  pass(pool, 60, { policies });
  expect(orderedToAdd(pool)).toEqual(['gluster1']);
});

test('a proposal is replaced once', () => {
  const pool = fullPool();
  const proposing = { policies: { vol1: { ...autoPolicy, mode: 'plan' } } } as const;
  const almostHealed = { ...proposing, change: onServer('gluster3', bricks({ pendingHeals: 5 })) };
  for (const spec of [proposing, { ...proposing, change }, almostHealed, proposing]) pass(pool, 5, spec);
  const plans = [...pool.memory.plans.values()];
  expect(plans.map(({ plan }) => plan.steps.at(-1)?.server)).toEqual(['gluster1', 'gluster2']);
  expect(plans.at(-1)?.status).toBe('proposed');
});

test.each([
  { kind: 'replicate', redundancy: 0 },
  { kind: 'disperse', redundancy: 1 },
] as const)('$kind: the first brick of a server counts, which its agent reads', (type) => {
  const places = ['1:b2', '2:b1', '3:b1', '1:b1', '2:b2', '3:b2'];
  const vol1 = { ...type, members: 3, bricks: places.map((place) => `gluster${place}/vol1`) };
  const state = buildState(
    { servers: alikeServers(3, { b1: {}, b2: {} }), volumes: { vol1 } },
    { change: healing('vol1', 'gluster2') },
  );
  expect(whyBrickOutdated(viewCluster(state, morning).volumes[0]!, 'gluster2' as ServerName)).toBe(
    'gluster2 cannot add bricks until gluster2:/bricks/b1/vol1 is healed',
  );
});

test('a new brick that lacks most files is outdated without any pending heal', () => {
  const pool = fullPool();
  const unfilled = all(
    ...['gluster2', 'gluster3'].map((name) => onServer(name, bricks({ held: [100] }))),
    onServer('gluster1', bricks({ held: [1], isRootDirty: true })),
  );
  runToEnd(pool, { policies, change: unfilled });
  expect(orderedToAdd(pool)).toEqual(['gluster2']);
});
