// In mode auto, a finding about low space asks for nothing while Mortar acts, and otherwise says why it does not, and what to do.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { Policy } from '../../../../shared/model/policy/policy.ts';
import { autoPolicy, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { cluster, noSpare, uneven } from '../../../support/plans/decided-growth.ts';
import { expandedState } from '../../../support/plans/expanded-volume.ts';
import { fillingCluster } from '../../../support/plans/plan-in-flight.ts';
import { activate, createPool, finishRebalances } from '../../../support/plans/simulated-pool.ts';

const isLow = ({ code }: Finding): boolean => code === 'volume-low-on-space' || code === 'volume-full';
const auto = (change: Partial<Policy> = {}) => ({ policies: { vol1: { ...autoPolicy, ...change } } });
const holding = auto({ holdSeconds: 300 });
const frozen = (state: State): State => ({ ...state, intent: { ...state.intent, isFrozen: true } });

test('from the crossing to the end of the plan, no finding asks for anything', () => {
  const pool = createPool(fillingCluster);
  const endings = new Set<string>();
  for (let turn = 0; turn < 40; turn += 1) {
    for (const { sentence, remedy, command, isAutomatic } of activate(
      pool,
      auto({ holdSeconds: 3 }),
    ).findings.filter(isLow)) {
      expect([isAutomatic, remedy, command]).toEqual([
        true,
        expect.stringMatching(/^No action required/),
        undefined,
      ]);
      endings.add(sentence.replace(/^.*; /, ''));
    }
    pool.now += 1_000;
    finishRebalances(pool);
  }
  expect([...pool.memory.plans.values()].map(({ status }) => status)).toEqual(['done']);
  expect([...endings]).toEqual(['Mortar is about to expand it automatically', 'Mortar is expanding it']);
});

test.each<[string, State, RegExp, RegExp]>([
  ['is full', buildState(cluster(2), holding), /about to expand it/, /^No action required/],
  [
    'may be rebalanced',
    buildState(uneven(12, 90), auto({ holdSeconds: 300, balance: { ...autoPolicy.balance, mode: 'auto' } })),
    /about to expand or rebalance it/,
    /^No action required/,
  ],
  [
    'is frozen',
    frozen(buildState(cluster(12), holding)),
    /cannot be changed now: .*frozen/,
    /^Fix the problem/,
  ],
  [
    'cools down',
    {
      ...expandedState(12, 12),
      policies: buildState(cluster(12), auto({ cooldownSeconds: 86_400 })).policies,
    },
    /is not expanded yet: the cooldown .* lasts until 2026-11-22/,
    /Run: mortar volume grow vol1$/,
  ],
  ['has no slot', buildState(cluster(12, { b2: noSpare }), auto()), /below 20%$/, /no-room-to-grow vol1$/],
  [
    'has mode=plan',
    buildState(cluster(12), auto({ holdSeconds: 300, mode: 'plan' })),
    /below 20%$/,
    /mortar volume grow vol1$/,
  ],
])('a volume that %s', (_, state, sentence, remedy) => {
  expect(reconcile(state, morning).findings.find(isLow)).toMatchObject({
    sentence: expect.stringMatching(sentence),
    remedy: expect.stringMatching(remedy),
  });
});

test('a volume that waits for the expansion of another one names it', () => {
  const { servers, volumes } = uneven(12, 15);
  const bricks = volumes.vol1?.bricks ?? [];
  const of = (from: number) =>
    ({ kind: 'replicate', members: 2, bricks: bricks.slice(from, from + 2) }) as const;
  const state = buildState(
    { servers, volumes: { vol1: of(0), vol2: of(2) } },
    { policies: { vol1: autoPolicy, vol2: autoPolicy } },
  );
  const [, second] = reconcile(state, morning).findings.filter(isLow);
  expect(second?.sentence).toMatch(/^vol2 .*grow-vol1-\S+ is in progress .*; Mortar expands it after that$/);
  expect(second?.command).toBeUndefined();
});
