// A volume with pending heals or half-moved files gets new bricks and a new layout. Its files move after the repair.
import { expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { Policy } from '../../../../shared/model/policy/policy.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  autoBalance,
  autoPolicy,
  type ClusterSpec,
  onServer,
  type StateSpec,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import {
  activate,
  createPool,
  finishRebalances,
  runToEnd,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';
import { bricks, gluster, healing, interruptedOn } from '../../../support/reports/section-changes.ts';

const balance = autoBalance;
const auto: Policy = { ...autoPolicy, balance };
const policies = { vol1: auto };

const full: ClusterSpec = {
  servers: alikeServers(3, { b1: { freePercent: 8 }, b2: {} }),
  volumes: {
    vol1: { kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/vol1-1`) },
  },
};

test.each<[string, Policy['rebalance']]>([
  ['a full volume', 'layout'],
  ['a volume whose files move at each expansion', 'data'],
])('%s is expanded while heals are pending, without moving files', (_, rebalance) => {
  const pool = createPool(full);
  const ended = runToEnd(pool, {
    policies: { vol1: { ...auto, rebalance } },
    change: healing('vol1', 'gluster3'),
  });
  expect(ended).toMatchObject({ status: 'done', plan: { goal: { kind: 'grow' } } });
  expect(pool.orders.at(-2)?.step.kind).toBe('fix-layout');
  expect(ended.plan.reasons.join('\n')).toMatch(/only the layout is fixed: .* pending heals/);
  expect(pool.cluster.volumes.vol1?.bricks).toHaveLength(6);
});

const walk = {
  passedFrom: 0,
  entries: 9,
  tampered: [],
  hasMore: false,
  halfMoved: { count: 1, examples: ['a'] },
};
const halfMoved = onServer('gluster2', bricks({ walk }));

test.each(['layout', 'data'] as const)(
  'half-moved files do not prevent an expansion with rebalance=%s',
  (rebalance) => {
    const pool = createPool(full);
    Object.assign(pool.cluster.volumes.vol1 ?? {}, { options: { 'cluster.lookup-optimize': 'off' } });
    const { plan, status } = runToEnd(pool, {
      policies: { vol1: { ...auto, rebalance } },
      change: halfMoved,
    });
    expect([plan.steps.at(-2)?.kind, status]).toEqual(['fix-layout', 'done']);
    expect(plan.reasons.join('\n')).toMatch(/only the layout is fixed: .* 1 half-moved file, such as a/);
  },
);

function failRebalance(pool: SimulatedPool): void {
  for (let turn = 0; turn < 400 && pool.orders.at(-1)?.step.kind !== 'rebalance'; turn += 1) {
    activate(pool, { policies });
    pool.now += 1000;
  }
  Object.assign(pool.cluster.volumes.vol1?.rebalance ?? {}, { status: 'failed' });
}

test.each([
  ['auto', 'auto', '0000', ['done']],
  ['auto', 'off', '0000', ['done']],
  ['plan', 'auto', '0000', ['proposed']],
  ['auto', 'auto', '0644', []],
] as const)(
  'a growth whose rebalance has left such files gets a fix-layout, with mode=%s, balance.mode=%s and the forced mode %s: %j',
  (mode, balanceMode, forced, ends) => {
    const pool = createPool(full);
    failRebalance(pool);
    const volume = pool.cluster.volumes.vol1!;
    volume.options = { ...volume.options, 'storage.force-create-mode': forced };
    const vol1 = { ...auto, mode, balance: { ...balance, mode: balanceMode } };
    for (let minute = 0; minute < 40; minute += 1) {
      activate(pool, {
        policies: { vol1 },
        change: interruptedOn('gluster2', { halfMoved: walk.halfMoved }),
      });
      if (pool.orders.at(-1)?.step.kind === 'fix-layout') finishRebalances(pool);
      pool.now += 60_000;
    }
    expect([...pool.memory.plans.values()]).toMatchObject([
      {
        status: 'failed',
        message: expect.stringContaining(forced === '0000' ? 'half-moved file' : 'force-create-mode'),
      },
      ...ends.map((status) => ({ status, plan: { steps: [{ kind: 'fix-layout' }] } })),
    ]);
    const { decisions } = activate(pool, { policies: { vol1 }, change: halfMoved });
    expect(decisions[0]?.sentence).not.toContain('mortar volume rebalance');
  },
);

test.each([
  ['have room', 95, ['fix-layout']],
  ['are full too', 2, expect.arrayContaining(['add-brick'])],
])(
  'after a growth whose rebalance keeps failing, the next plan fits if the new bricks %s',
  (_, freePercent, kinds) => {
    const pool = createPool(full);
    failRebalance(pool);
    pool.cluster.servers = alikeServers(3, { b1: { freePercent: 2 }, b2: { freePercent }, b3: {} });
    for (let minute = 0; minute < 600 && pool.memory.plans.size < 2; minute += 1) {
      Object.assign(pool.cluster.volumes.vol1?.rebalance ?? {}, { status: 'failed' });
      pool.now += 60_000;
      activate(pool, { policies });
    }
    expect([...pool.memory.plans.values()][1]?.plan.steps.map(({ kind }) => kind)).toEqual(kinds);
  },
);

test('a rebalance that waits for a repair ends when its volume must grow', () => {
  const pool = createPool({ ...full, servers: alikeServers(3, { b1: { freePercent: 8 }, b2: {}, b3: {} }) });
  pool.cluster.volumes.vol1?.bricks.push(...[1, 2, 3].map((n) => `gluster${n}:b2/vol1-2`));
  failRebalance(pool);
  const afterTwoMinutes = (vol1 = auto, isFrozen = false) => {
    for (let turn = 0; turn < 24; turn += 1) {
      activate(pool, {
        policies: { vol1 },
        rest: { intent: { ...stateOf(pool).intent, isFrozen } },
        change: interruptedOn('gluster2', { halfMoved: walk.halfMoved }),
      });
      pool.now += 5_000;
    }
    return [...pool.memory.plans.values()].map(({ plan, status }) => `${plan.goal.kind} ${status}`);
  };
  expect(afterTwoMinutes()).toEqual(['rebalance running']);
  pool.cluster.servers = alikeServers(3, { b1: { freePercent: 2 }, b2: { freePercent: 2 }, b3: {} });
  expect(afterTwoMinutes({ ...auto, mode: 'off' })).toEqual(['rebalance running']);
  expect(afterTwoMinutes(auto, true)).toEqual(['rebalance running']);
  expect(afterTwoMinutes()).toEqual(['rebalance failed', 'grow running']);
  expect(pool.cluster.volumes.vol1?.bricks).toHaveLength(9);
});

test('a proposal that moves files is replaced when heals are pending', () => {
  const pool = createPool(full);
  const proposing = { policies: { vol1: { ...auto, mode: 'plan' } } } as const;
  const propose = (spec: Parameters<typeof activate>[1]) => {
    activate(pool, spec);
    pool.now += 1000;
    const open = [...pool.memory.plans.values()].find(({ status }) => status === 'proposed');
    return present(open, 'a proposal').plan;
  };
  const { id, hash, steps } = propose(proposing);
  expect(steps.at(-3)?.kind).toBe('rebalance');
  const whileHealing = { ...proposing, change: healing('vol1', 'gluster3') };
  expect(approvePlan(stateOf(pool, whileHealing), { id, hash, who: 'ann' }, pool.now)).toMatchObject({
    ok: false,
    sentence: expect.stringMatching(/files of vol1 cannot be moved now: .* pending heals/),
  });
  expect(propose(whileHealing).steps.at(-2)?.kind).toBe('fix-layout');
});

test('files move to emptier subvolumes after their repair', () => {
  const pool = createPool(full);
  pool.cluster.volumes.vol1?.bricks.push(...[1, 2, 3].map((n) => `gluster${n}:b2/vol1-2`));
  const decide = (change?: ReturnType<typeof healing>) => {
    const { decisions } = activate(pool, { policies, ...(change === undefined ? {} : { change }) });
    pool.now += 1000;
    finishRebalances(pool);
    return decisions[0];
  };
  expect(decide(healing('vol1', 'gluster3'))).toMatchObject({
    kind: 'blocked',
    sentence: expect.stringMatching(/its files cannot be moved now: .* pending heals/),
  });
  expect(decide(halfMoved)?.sentence).toMatch(/its files cannot be moved now: .* half-moved file/);
  expect(decide(interruptedOn('gluster2'))?.sentence).toMatch(
    /the search of gluster2:\S+ for half-moved files has not ended yet/,
  );
  expect(decide(interruptedOn('gluster2', { problem: 'no disk' }))?.sentence).toMatch(
    /for half-moved files has failed \(no disk\)/,
  );
  expect(decide(interruptedOn('gluster2', { halfMoved: walk.halfMoved }))?.sentence).toMatch(
    /1 half-moved file, such as a/,
  );
  expect(decide()?.kind).toBe('changing');
});

test.each<[string, ReturnType<typeof healing>, Record<string, string>]>([
  ['a directory may be in split-brain', healing('vol1'), {}],
  ['it has no quorum', healing('vol1', 'gluster3'), { 'cluster.quorum-type': 'none' }],
])('a volume is not expanded if %s', (_, change, options) => {
  const pool = createPool(full);
  Object.assign(pool.cluster.volumes.vol1 ?? {}, { options });
  expect(activate(pool, { policies, change }).decisions[0]).toMatchObject({
    kind: 'blocked',
    sentence: expect.stringMatching(/cannot be changed now: .* have pending heals/),
  });
});

const arbiter = { kind: 'arbiter' } as const;
const disperse = { kind: 'disperse', redundancy: 1 } as const;

test.each<[string, string, string, Partial<VolumeSpec>]>([
  ['replica 3', '11.1', 'growing', {}],
  ['replica 3', '9.6', 'blocked', {}],
  ['arbiter', '10.3', 'growing', arbiter],
  ['arbiter', '11.1', 'growing', arbiter],
  ['disperse 2+1', '10.3', 'growing', disperse],
  ['disperse 2+1', '11.1', 'growing', disperse],
  ['disperse 2+1', '9.6', 'blocked', disperse],
])('with pending heals, a full %s volume on GlusterFS %s is %s', (_, version, decision, type) => {
  const vol1 = { ...(full.volumes.vol1 as VolumeSpec), ...type };
  const pool = createPool({ ...full, volumes: { vol1 } });
  const change = (report: Report): Report => {
    const { sections } = healing('vol1', 'gluster3')(report);
    return { ...report, sections: { ...sections, ...gluster(() => ({ version }))(sections) } };
  };
  expect(activate(pool, { policies, change }).decisions[0]?.kind).toBe(decision);
});

test('files that are just being written do not look like a split-brain of a dispersed volume', () => {
  const vol1 = { ...(full.volumes.vol1 as VolumeSpec), ...disperse };
  const decide = (lingeringHeals: number) => {
    const change = (report: Report): Report => {
      const { sections } = healing('vol1', 'gluster3')(report);
      const written = bricks({ pendingHeals: 12, lingeringHeals })(sections);
      return report.server === 'gluster3'
        ? { ...report, sections: { ...sections, ...written } }
        : { ...report, sections };
    };
    return activate(createPool({ ...full, volumes: { vol1 } }), { policies, change }).decisions[0]?.kind;
  };
  expect(decide(0)).toBe('growing');
  expect(decide(12)).toBe('blocked');
});

test.each([
  ['done', ['fix-layout', 'rebalance']],
  ['failed', ['fix-layout']],
] as const)(
  'after a rebalance that is %s, an expansion during a heal leads to %s within the interval',
  (status, kinds) => {
    const pool = createPool(full);
    const first = runToEnd(pool, { policies });
    expect(first.plan.steps.at(-3)?.kind).toBe('rebalance');
    pool.memory = { ...pool.memory, plans: new Map([[first.plan.id, { ...first, status }]]) };
    const low = { freePercent: 8 };
    pool.cluster.servers = alikeServers(3, { b1: low, b2: low, b3: {} });
    const lastStepsAfterAnHour = (spec: StateSpec = {}) => {
      for (let minute = 0; minute < 60; minute += 1) {
        pool.now += 60_000;
        activate(pool, { policies, ...spec });
        finishRebalances(pool);
      }
      return [...pool.memory.plans.values()]
        .slice(1)
        .map(
          ({ plan }) =>
            plan.steps.findLast(({ kind }) => kind === 'fix-layout' || kind === 'rebalance')?.kind,
        );
    };
    expect(lastStepsAfterAnHour({ change: healing('vol1', 'gluster3') })).toEqual(['fix-layout']);
    expect(lastStepsAfterAnHour()).toEqual(kinds);
    expect(JSON.stringify(activate(pool, { policies }).decisions)).toContain(
      'the cooldown after its last rebalance',
    );
  },
);
