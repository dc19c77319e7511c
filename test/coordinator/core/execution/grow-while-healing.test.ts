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
  GiB,
  onServer,
  type StateSpec,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import {
  activate,
  createPool,
  finishRebalances,
  runToEnd,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';
import { changeMoves } from '../../../support/reports/moves.ts';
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

test('a growth whose moves fail has fixed its layout, and they are not repeated at once', () => {
  const pool = createPool(full);
  for (let minute = 0; minute < 40; minute += 1) {
    activate(pool, { policies });
    changeMoves(pool.cluster, { status: 'failed', message: 'a brick does not respond' });
    finishRebalances(pool);
    pool.now += 60_000;
  }
  expect([...pool.memory.plans.values()]).toMatchObject([
    { status: 'failed', message: expect.stringContaining('a brick does not respond') },
  ]);
  expect(pool.orders.slice(-2).map(({ step }) => step.kind)).toEqual(['fix-layout', 'rebalance']);
});

test('after a growth whose moves have failed, the volume grows again if the new bricks are full too', () => {
  const pool = createPool(full);
  const low = { freePercent: 2 };
  for (let minute = 0; minute < 600 && pool.memory.plans.size < 2; minute += 1) {
    activate(pool, { policies });
    if (pool.orders.at(-1)?.step.kind === 'rebalance')
      pool.cluster.servers = alikeServers(3, { b1: low, b2: low, b3: {} });
    changeMoves(pool.cluster, { status: 'failed' });
    finishRebalances(pool);
    pool.now += 60_000;
  }
  const [first, second] = pool.memory.plans.values();
  expect(first?.status).toBe('failed');
  expect(second?.plan.steps.map(({ kind }) => kind)).toContain('add-brick');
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
  expect(steps.at(-2)?.kind).toBe('rebalance');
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
    expect(first.plan.steps.at(-2)?.kind).toBe('rebalance');
    pool.memory = { ...pool.memory, plans: new Map([[first.plan.id, { ...first, status }]]) };
    const low = { freePercent: 8 };
    pool.cluster.servers = alikeServers(3, { b1: low, b2: low, b3: {} });
    const lastStepsAfterAnHour = (spec: StateSpec = {}) => {
      for (let minute = 0; minute < 60; minute += 1) {
        pool.now += 60_000;
        activate(pool, { policies, ...spec });
        changeMoves(pool.cluster, { bytes: 58 * GiB });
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
