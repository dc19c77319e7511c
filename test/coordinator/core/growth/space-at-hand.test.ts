// Space that a volume can get without new disks is named first, delays no expansion, and is only used with an approval.
import { describe, expect, test } from 'vitest';
import { dueCounts } from '../../../../coordinator/core/chores/count-waste.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { unrequestedLosses } from '../../../../shared/model/plan/unrequested-losses.ts';
import type { Layer } from '../../../../shared/model/report/layer.ts';
import type { BrickWaste } from '../../../../shared/model/report/waste.ts';
import { alikeServers, type ClusterSpec, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { cluster, decideIn } from '../../../support/plans/decided-growth.ts';
import { approveRepair, previewRepair } from '../../../support/plans/repairs.ts';
import { counted, stateOf } from '../../../support/reports/waste-counts.ts';

const withoutSlots: ClusterSpec = { ...cluster(12), servers: alikeServers(2, { b1: { freePercent: 12 } }) };
const started = (state: State) =>
  reconcile(state, morning).plans.map(({ plan, status }) => [plan.goal.kind, status]);

describe('the trash', () => {
  const withTrash = (before = morning): BrickWaste => ({
    count: { ...counted(0, 0).count!, trash: { before, inodes: 3, bytes: 60 * GiB, shardedBytes: 0 } },
  });
  const advice = 'the trash of vol1 holds 60 GiB in 3 files (mortar repair trash-kept vol1)';

  test('is named by an expansion, which starts at once and leaves it', () => {
    const state = stateOf(cluster(12), { waste: withTrash() });
    expect(decideIn(state).plan?.reasons[1]).toContain(advice);
    expect(started(state)).toEqual([['grow', 'running']]);
  });

  test('delays no expansion while its repair awaits an approval', () => {
    const state = stateOf(cluster(12), { waste: withTrash() });
    const plan = previewRepair(state, 'trash-kept', 'vol1').plan!;
    const plans = new Map([[plan.id, proposePlan(plan, 'operator')]]);
    expect(started({ ...state, plans })).toEqual([['grow', 'running']]);
  });

  test('gives its turn to an expansion while it is emptied', () => {
    const state = stateOf(cluster(12), { waste: withTrash() });
    const emptying = approveRepair(state, previewRepair(state, 'trash-kept', 'vol1'));
    const plans = new Map([[emptying.plan.id, emptying]]);
    const growth = reconcile(state, morning).plans.find(({ plan }) => plan.goal.kind === 'grow')!;
    const { orders } = reconcile({ ...state, plans: plans.set(growth.plan.id, growth) }, morning);
    expect(orders.map(({ step }) => step.kind)).not.toContain('empty-trash');
  });

  test('delays no expansion while an order to empty it runs, which is withdrawn', () => {
    const stateAt = (freePercent: number) => stateOf(cluster(freePercent), { waste: withTrash() });
    const emptying = approveRepair(stateAt(90), previewRepair(stateAt(90), 'trash-kept', 'vol1'));
    const first = reconcile({ ...stateAt(90), plans: new Map([[emptying.plan.id, emptying]]) }, morning);
    const plans = new Map(first.plans.map((record) => [record.plan.id, record]));
    const orders = new Map(first.orders.map((order) => [order.id, order]));
    const sentAt = (freePercent: number) =>
      reconcile({ ...stateAt(freePercent), plans, orders }, morning).ordersToSend.map(
        ({ step, isWithdrawn }) => `${step.kind}${isWithdrawn ? ' withdrawn' : ''}`,
      );
    expect(sentAt(90)).toEqual(['empty-trash']);
    expect(new Set(sentAt(12))).toEqual(new Set(['empty-trash withdrawn', 'make-brick-directory']));
  });

  test('is named if no slot is free', () => {
    const state = stateOf(withoutSlots, { waste: withTrash() });
    const { findings } = reconcile(state, morning);
    expect(findings.find(({ code }) => code === 'no-room-to-grow')?.sentence).toContain(advice);
    expect(started(state)).toEqual([]);
  });

  test('of another volume on the same disks is named', () => {
    const { servers, volumes } = withoutSlots;
    const other = { ...volumes.vol1!, bricks: ['gluster1:b1/other', 'gluster2:b1/other'] };
    const state = stateOf({ servers, volumes: { ...volumes, zother: other } }, ({ volume }) => ({
      waste: volume === 'vol1' ? counted(0, 0) : withTrash(),
    }));
    expect(decideIn(state).decision.sentence).toContain('mortar repair trash-kept zother');
  });

  test.each([
    ['on', 2],
    ['off', 0],
  ])('is counted on a volume with room if it is %s', (value, due) => {
    const { servers, volumes } = cluster(90);
    const vol1 = { ...volumes.vol1!, options: { 'features.trash': value } };
    const state = stateOf({ servers, volumes: { vol1 } }, { waste: {} }, { crossedSince: new Map() });
    expect(dueCounts(state, viewCluster(state, morning), new Map())).toHaveLength(due);
  });

  test('is emptied up to the same time on all bricks, and its losses need a choice', () => {
    const state = stateOf(cluster(90), (_, server) => ({ waste: withTrash(server === 'gluster1' ? 9 : 7) }));
    const { plan } = approveRepair(state, previewRepair(state, 'trash-kept', 'vol1'));
    const step = { kind: 'empty-trash', before: 7, inodes: 3 };
    expect(plan.steps).toMatchObject([step, step]);
    const loss = { files: 3, bytes: 60 * GiB };
    expect(unrequestedLosses('repair', plan.stakes)).toMatchObject([loss, loss]);
  });

  test('is not emptied on only some bricks', () => {
    const state = stateOf(cluster(90), (_, server) => ({ waste: server === 'gluster1' ? withTrash() : {} }));
    expect(previewRepair(state, 'trash-kept', 'vol1').decision.sentence).toMatch(
      /gluster2.* is not counted yet/,
    );
  });
});

describe('a layer that can grow', () => {
  function stateWith(of: ClusterSpec, kinds: Record<string, Layer['kind']>): State {
    return stateOf(of, (_, server) =>
      kinds[server]
        ? { layers: [{ kind: kinds[server], device: '/dev/vd0', sizeBytes: 300 * GiB } as Layer] }
        : {},
    );
  }
  const partitions = { gluster1: 'partition', gluster2: 'partition' } as const;
  const advice =
    /vol1 can gain \d+ GiB by enlarging the partition \S+ on gluster1 and .*mortar repair space-unallocated vol1/;
  const findingIn = (state: State, wanted: string) =>
    reconcile(state, morning).findings.find(({ code }) => code === wanted);

  test('is named by an expansion, which starts at once and leaves it', () => {
    const state = stateWith(cluster(12), partitions);
    expect(decideIn(state).plan?.reasons[1]).toMatch(advice);
    expect(started(state)).toEqual([['grow', 'running']]);
  });

  test('is named if no slot is free, and changed only after an approval', () => {
    const state = stateWith(withoutSlots, partitions);
    expect(findingIn(state, 'no-room-to-grow')?.sentence).toMatch(advice);
    expect(started(state)).toEqual([]);
    const { plan } = approveRepair(state, previewRepair(state, 'space-unallocated', 'vol1'));
    expect(plan.steps.map(({ kind }) => kind)).toEqual([
      'grow-layers',
      'grow-filesystem',
      'grow-layers',
      'grow-filesystem',
    ]);
    expect(plan.risks).toMatchObject([{ code: 'space-allocated' }]);
  });

  test('is not named below only one of the copies', () => {
    expect(
      findingIn(stateWith(withoutSlots, { gluster1: 'partition' }), 'space-unallocated'),
    ).toBeUndefined();
  });

  test.each([
    [
      partitions,
      /vol1 can gain space by enlarging the partition \S+ on gluster1 and .* btrfs filesystem resize/,
    ],
    [{ gluster1: 'partition' }, /^$/],
  ] as const)('below btrfs is left to the operator: %j', (kinds, words) => {
    const servers = alikeServers(2, { b1: { freePercent: 12, type: 'btrfs' } });
    const state = stateWith({ ...withoutSlots, servers }, kinds);
    const finding = findingIn(state, 'space-unallocated');
    expect(finding ? `${finding.sentence} ${finding.remedy}` : '').toMatch(words);
    if (finding) expect(previewRepair(state, 'space-unallocated', 'vol1').plan).toBeNull();
  });

  test('has no repair if Mortar cannot enlarge all layers', () => {
    const state = stateWith(withoutSlots, { ...partitions, gluster2: 'raid-array' });
    expect(findingIn(state, 'space-unallocated')).toMatchObject({
      sentence: expect.stringContaining('the RAID array'),
      remedy: expect.stringContaining('mdadm --grow'),
    });
    expect(previewRepair(state, 'space-unallocated', 'vol1').plan).toBeNull();
  });
});
