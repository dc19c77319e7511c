// What follows add-brick: a fix of the layout, or a rebalance where it is needed and safe.
import { describe, expect, test } from 'vitest';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../../shared/model/policy/policy.ts';
import { autoBalance, autoPolicy, onServer, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { fillingCluster } from '../../../support/plans/plan-in-flight.ts';
import { createPool, runToEnd } from '../../../support/plans/simulated-pool.ts';

const lastChange = ({ steps }: Plan) => steps.findLast(({ kind }) => kind !== 'prove-expansion')?.kind;

const onVersion = (version: string) =>
  onServer('gluster2', (sections) => ({
    gluster: { kind: 'seen', seenAt: 0, value: { ...seenValue(sections.gluster), version } },
  }));

test.each<[Policy['rebalance'], string, string]>([
  ['none', '10.3', 'add-brick'],
  ['layout', '11.0', 'fix-layout'],
  ['data', '10.3', 'rebalance'],
  ['data', '11.1', 'rebalance'],
  ['data', '11.0', 'fix-layout'],
])('a growth with rebalance %s on Gluster %s ends with %s', (rebalance, version, last) => {
  const spec = { policies: { vol1: { ...autoPolicy, rebalance } }, change: onVersion(version) };
  const { plan, status } = runToEnd(createPool(fillingCluster), spec);
  expect([lastChange(plan), status]).toEqual([last, 'done']);
  const whyLayout = plan.reasons.filter((reason) => reason.includes('11.0'));
  expect(whyLayout).toEqual(
    rebalance === 'data' && last === 'fix-layout'
      ? [
          'only the layout is fixed: gluster2 runs Gluster 11.0, and a full rebalance on 11.0 can delete files',
        ]
      : [],
  );
});

test.each([
  ['not set', {}],
  ['on', { 'cluster.lookup-optimize': 'on' }],
])('cluster.lookup-optimize is turned off before files move, if it is %s', (_, options) => {
  const cluster = structuredClone(fillingCluster);
  cluster.volumes.vol1!.options = options;
  const pool = createPool(cluster);
  const { plan, status } = runToEnd(pool, { policies: { vol1: { ...autoPolicy, rebalance: 'data' } } });
  expect(status).toBe('done');
  expect(plan.steps.slice(-4, -1)).toMatchObject([
    { kind: 'set-option', option: 'cluster.lookup-optimize', value: 'off' },
    { kind: 'fix-layout' },
    { kind: 'rebalance' },
  ]);
  expect(pool.cluster.volumes.vol1?.options).toMatchObject({ 'cluster.lookup-optimize': 'off' });
});

describe('a growth that would leave a subvolume below its threshold', () => {
  const balance = autoBalance;
  const grown = (change: Partial<Policy>, options = fillingCluster.volumes.vol1!.options!) => {
    const cluster = structuredClone(fillingCluster);
    cluster.volumes.vol1!.options = options;
    return runToEnd(createPool(cluster), { policies: { vol1: { ...autoPolicy, ...change } } });
  };

  test.each<[string, Partial<Policy>, string]>([
    ['by default', { balance }, 'rebalance'],
    ['if moves wait for approval', { balance: { ...balance, mode: 'plan' } }, 'fix-layout'],
    ['if no files are moved', { balance: { ...balance, mode: 'off' } }, 'fix-layout'],
    ['if nothing follows add-brick', { balance, rebalance: 'none' }, 'add-brick'],
  ])('%s', (_, change, last) => {
    const { plan, status } = grown(change);
    expect([lastChange(plan), status]).toEqual([last, 'done']);
  });

  test.each([
    ['layout', {}],
    ['data', {}],
    ['layout', { 'cluster.lookup-optimize': 'off' }],
    ['data', { 'cluster.lookup-optimize': 'off' }],
  ] as const)(
    'moves no files of a sharded volume with rebalance=%s and the options %j',
    (rebalance, options) => {
      const { plan } = grown({ balance, rebalance }, { 'features.shard': 'on', ...options });
      expect(lastChange(plan)).toBe('fix-layout');
      expect(plan.reasons).toContainEqual(
        expect.stringMatching(/^only the layout is fixed: vol1 is sharded/),
      );
    },
  );
});
