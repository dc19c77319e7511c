// Plans with bricks on root filesystems: existing ones are ordinary, and new ones need a root slot, `force` and a reserve.

import { describe, expect, test } from 'vitest';
import { checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { exportCluster } from '../../../../coordinator/core/declared/export-cluster.ts';
import { spreadEvenly } from '../../../../coordinator/core/gates/spread-evenly.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { checkRoot } from '../../../../coordinator/core/plans/checks/check-root.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { readClusterFile, writeClusterToml } from '../../../../shared/runtime/cluster-toml.ts';
import { parseToml } from '../../../../shared/runtime/config-file.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  type StateSpec,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { onRoots, type RootSpec } from '../../../support/clusters/root-disks.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';
import { activate, createPool, runToEnd } from '../../../support/plans/simulated-pool.ts';

const volume = 'vol1' as VolumeName;
const grow = { kind: 'grow', volume } as const;
const replace = (disk: string) =>
  ({
    kind: 'replace-brick',
    volume,
    brick: { host: 'gluster1', path: `/bricks/${disk}/v` },
    onto: null,
  }) as PlanRequest;
const low = { freePercent: 18 };

/** vol1 is on `disk` of the first three servers. */
function clusterOf(
  servers: ClusterSpec['servers'],
  disk: string,
  spec: Partial<VolumeSpec> = {},
): ClusterSpec {
  const bricks = [1, 2, 3].map((number) => `gluster${number}:${disk}/v`);
  return { servers, volumes: { vol1: { kind: 'replicate', members: 3, bricks, reserve: null, ...spec } } };
}

function preview(cluster: ClusterSpec, request: PlanRequest, root: RootSpec = {}, spec: StateSpec = {}) {
  const answer = previewRequest(buildState(cluster, { ...spec, change: onRoots(root) }), request, morning);
  if ('notFound' in answer) throw new Error(answer.notFound);
  const steps = answer.decision.kind === 'blocked' ? [] : (answer.plan?.steps ?? []);
  return {
    plan: answer.plan,
    steps,
    adding: steps.find(({ kind }) => ['add-brick', 'replace-brick', 'create-volume'].includes(kind)),
    mounts: steps.flatMap((step) => (step.kind === 'make-brick-directory' ? step.mountPoint : [])),
    text: JSON.stringify([answer.decision, answer.plan?.reasons]),
  };
}

const view = (cluster: ClusterSpec, root: RootSpec = {}) =>
  viewCluster(buildState(cluster, { change: onRoots(root) }), morning);
const usageOf = (brickGiB: number, otherGiB: number) => ({
  usage: { logBytes: 0, bricks: { bytes: brickGiB * GiB, otherBytes: otherGiB * GiB } },
});

const withCopies: Partial<VolumeSpec>[] = [
  { kind: 'replicate' },
  { kind: 'arbiter' },
  { kind: 'disperse', redundancy: 1 },
];

describe.each<Partial<VolumeSpec>>([{ kind: 'distribute', members: 1 }, ...withCopies])(
  'a volume of the kind $kind',
  (type) => {
    test('expands from roots onto disks without force', () => {
      const { adding } = preview(clusterOf(alikeServers(3, { root: low, b1: {} }), 'root', type), grow, {
        keepFreePercent: null,
      });
      expect(adding).toMatchObject({ kind: 'add-brick' });
      expect(adding).not.toHaveProperty('isForced');
    });

    test('expands onto root slots with force and a reserve', () => {
      const { adding, text } = preview(clusterOf(alikeServers(3, { b1: low, root: {} }), 'b1', type), grow);
      expect(adding).toMatchObject({ isForced: true, reservePercent: 10 });
      expect(text).toContain('storage.reserve of vol1 is set to 10%');
    });

    test('prefers fuller disks to root slots', () => {
      const servers = alikeServers(3, {
        b1: low,
        b2: { freePercent: 80 },
        root: { sizeGiB: 90, freePercent: 99 },
      });
      expect(new Set(preview(clusterOf(servers, 'b1', type), grow).mounts)).toEqual(new Set(['/bricks/b2']));
    });
  },
);

test.each(withCopies)(
  'a volume of the kind $kind leaves the root of a retired server for another',
  (type) => {
    const servers = alikeServers(7, { root: { freePercent: 80 } });
    const request = { kind: 'retire', server: 'gluster1' } as PlanRequest;
    expect(preview(clusterOf(servers, 'root', type), request).adding).toMatchObject({ reservePercent: 10 });
  },
);

test('a single root gets the arbiter, which needs no reserve', () => {
  const servers = { ...alikeServers(3, { b1: low, b2: {} }), gluster1: { b1: low, root: { sizeGiB: 200 } } };
  const { adding, mounts } = preview(clusterOf(servers, 'b1', { kind: 'arbiter' }), grow);
  expect(mounts).toEqual(['/bricks/b2', '/bricks/b2', '/']);
  expect(adding).not.toHaveProperty('reservePercent');
});

test.each([
  ['a smaller reserve is set', 18, 95, '2', /storage.reserve of the volume is 2: raise/],
  ['the reserve would fill a brick', 8, 95, null, /the brick gluster1:\/bricks\/b1\/v would be full/],
  ['little is free beside the kept space', 18, 25, null, /only 15.0% free.*keeps 10% for the system/],
])('a root slot is refused if %s', (_, disk, root, reserve, reason) => {
  const servers = alikeServers(3, { b1: { freePercent: disk }, root: { freePercent: root } });
  const { steps, text } = preview(clusterOf(servers, 'b1', { reserve }), grow);
  expect(steps).toEqual([]);
  expect(text).toMatch(reason);
});

test.each(['10', '15%', '12GB'])('a reserve of %s stays', (reserve) => {
  const { adding } = preview(clusterOf(alikeServers(3, { b1: low, root: {} }), 'b1', { reserve }), grow);
  expect(adding).toMatchObject({ isForced: true });
  expect(adding).not.toHaveProperty('reservePercent');
});

test.each([
  ['force for disks', 'b2', { isForced: true }, /only for them/],
  ['too small a reserve', 'root', { reservePercent: 5 }, /does not keep 10% free/],
])('the check refuses %s', (_, disk, change, sentence) => {
  const spec = clusterOf(alikeServers(3, { b1: low, [disk]: {} }), 'b1');
  const cluster = view(spec);
  const step = { ...preview(spec, grow).adding, ...change } as Step;
  expect(checkRoot(step, cluster.volumes[0]!, cluster)[0]?.sentence).toMatch(sentence);
});

test.each([
  [1_000, 3],
  [120_000, 6],
])('if a forced add-brick waits for %i ms, directories are checked %i times', (waitMs, count) => {
  const pool = createPool(clusterOf(alikeServers(3, { b1: low, root: {} }), 'b1', { reserve: '10' }));
  const spec = { change: onRoots(), policies: { vol1: autoPolicy } };
  for (let turn = 0; turn < 10 && pool.orders.length === 0; turn += 1) activate(pool, spec);
  activate(pool, { ...spec, silentMs: { gluster3: 60_000 } });
  pool.now += waitMs;
  expect(runToEnd(pool, spec).status).toBe('done');
  expect(pool.orders.findIndex(({ step }) => step.kind === 'add-brick')).toBe(count);
});

test.each([1, 2])(
  'a lost forced order is repeated in epoch %i only after its end and new checks',
  (epoch) => {
    const pool = createPool(clusterOf(alikeServers(3, { b1: low, root: {} }), 'b1', { reserve: '10' }));
    const spec = { change: onRoots(), policies: { vol1: autoPolicy } };
    pool.interfere = () => (pool.orders.length === 4 ? 'lost' : undefined);
    for (let turn = 0; turn < 10; turn += 1) activate(pool, spec);
    pool.now += 120_000;
    expect(activate(pool, { ...spec, epoch }).orders).toEqual([]);
    pool.now += 900_000;
    expect(runToEnd(pool, { ...spec, epoch }).status).toBe('done');
    expect(pool.orders.flatMap(({ step }, at) => (step.kind === 'add-brick' ? at : []))).toEqual([3, 7]);
  },
);

test('a brick that is down gets a root slot only with room for the holes of sparse files', () => {
  const servers = alikeServers(3, { b1: { freePercent: 60 }, root: {} });
  const gluster1 = { b1: { isMounted: false, isDown: true }, root: {} };
  const spec = clusterOf({ ...servers, gluster1 }, 'b1', { kind: 'disperse', redundancy: 1 });
  const walk = { passedFrom: 0, entries: 1, tampered: [], hasMore: false, holeBytes: 70 * GiB };
  const sparse = buildState(spec, {
    change: (report) => onRoots()(bricksOn('gluster2', { walk }).change!(report)),
  });
  expect(previewRequest(sparse, replace('b1'), morning)).toMatchObject({ decision: { kind: 'no-room' } });
  const { plan } = preview(spec, replace('b1'));
  expect(checkPlan(plan!, viewCluster(sparse, morning), () => autoPolicy)[0]?.sentence).toMatch(/too full/);
});

describe('the files of the system', () => {
  const servers = alikeServers(3, { root: { freePercent: 30 }, b1: { sizeGiB: 20 } });
  const filesystem = usageOf(10, 60);

  test('need no room on the disk that replaces a root', () => {
    const cluster = clusterOf(servers, 'root');
    expect(preview(cluster, replace('root'), { filesystem }).adding).toMatchObject({
      expectedBytes: 10 * GiB,
    });
    expect(preview(cluster, replace('root')).text).toContain('70 GiB are needed');
  });

  test('do not prevent a shrink', () => {
    const cluster = clusterOf(servers, 'root', { kind: 'distribute', members: 1 });
    const { steps } = preview(cluster, { kind: 'shrink', volume, subvolume: 0 }, { filesystem });
    expect(steps.map(({ kind }) => kind)).toContain('remove-brick-commit');
  });

  test('do not move in a rebalance', () => {
    const bricks = ['gluster1:root/v', 'gluster2:b1/v'];
    const cluster = clusterOf(servers, 'root', { kind: 'distribute', members: 1, bricks });
    const { subvolumes } = view(cluster, { filesystem: usageOf(2, 68) }).volumes[0]!;
    expect(spreadEvenly(subvolumes)?.movingBytes).toBe(2 * GiB);
  });

  test.each([
    ['as measured', usageOf(10, 60), 10],
    ['after writes', usageOf(10, 50), 20],
    ['after deletions', usageOf(10, 80), 10],
  ])('are used space in df, but not held by the brick: %s', (_, measured, heldGiB) => {
    expect(view(clusterOf(servers, 'root'), { filesystem: measured }).volumes[0]).toMatchObject({
      subvolumes: [{ heldBytes: heldGiB * GiB }],
      mounted: { usedBytes: 71 * GiB, freeBytes: 29 * GiB },
    });
  });
});

test.each([
  [{ isUp: false }, true],
  [{ hasVolumeId: false }, false],
  [{ hasVolumeId: null }, false],
  [{ isUp: false, isBlank: true }, false],
  [{ isUp: false, pendingHeals: null }, false],
])('whether a directory on the root with %j is a brick: %s', (brick, isBrick) => {
  const [found] = view(clusterOf(alikeServers(3, { root: {} }), 'root'), { brick }).volumes;
  expect(found?.space !== null).toBe(isBrick);
});

describe('a new volume', () => {
  const spec = declaring({
    ...declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' }),
    volumes: [{ name: volume, type: 'distribute', subvolumes: 2, tags: [], options: {} }],
  });
  const create = (servers: ClusterSpec['servers']) =>
    preview({ servers, volumes: {} }, { kind: 'create-volume', volume }, {}, spec);

  test('uses a nearly full root, and gets its reserve before it starts', () => {
    const { steps } = create({ gluster1: { root: { freePercent: 13 } }, gluster2: { root: {} } });
    expect(steps.slice(2)).toMatchObject([
      { isForced: true },
      { option: 'user.mortar-hosts' },
      { option: 'auth.allow' },
      { option: 'storage.reserve', value: '10' },
      { kind: 'start-volume' },
    ]);
  });

  test('prefers small disks to large roots', () => {
    expect(create(alikeServers(2, { root: { sizeGiB: 900 }, b1: {} })).mounts).toEqual([
      '/bricks/b1',
      '/bricks/b1',
    ]);
  });
});

test('a root slot is exported, and read again', () => {
  const { cluster } = exportCluster(
    null,
    view({ servers: alikeServers(2, { root: {}, b1: {} }), volumes: {} }, { keepFreePercent: 15 }),
  );
  expect(
    readClusterFile(parseToml('cluster.toml', writeClusterToml(cluster, []))).cluster.servers[1],
  ).toMatchObject({
    slots: ['/bricks/b1'],
    root_slot: { path: '/bricks/root', keep_free_percent: 15 },
  });
});
