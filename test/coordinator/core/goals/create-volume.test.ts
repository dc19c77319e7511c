// Declared volumes come about: placed before the pool is there, made with their options, and adopted where they are there already.

import { expect, test } from 'vitest';
import { checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { consentsIn, previewDeclared } from '../../../../coordinator/core/declared/preview-declared.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { atOnce } from '../../../../shared/lib/in-parts.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredVolume } from '../../../../shared/model/declared/declared-volumes.ts';
import type { AbsolutePath, VolumeName } from '../../../../shared/model/names.ts';
import { describeStep, type Step } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { activate, createPool, type SimulatedPool } from '../../../support/plans/simulated-pool.ts';

const machines = declare({
  gluster1: '10.0.0.1',
  gluster2: '10.0.0.2',
  gluster3: '10.0.0.3',
  'client:web': '10.0.0.9',
});
const bare: ClusterSpec = { servers: alikeServers(3, { b1: {}, b2: {} }), volumes: {}, pools: [] };
const whole: ClusterSpec = { ...bare, pools: [Object.keys(bare.servers)] };

function volume(name: string, type: string, more: Partial<DeclaredVolume> = {}): DeclaredVolume {
  return { name: name as VolumeName, type, subvolumes: 1, tags: [], options: {}, ...more };
}
const withVolumes = (...volumes: DeclaredVolume[]): DeclaredCluster => ({ ...machines, volumes });

function preview(declared: DeclaredCluster, cluster: ClusterSpec = whole) {
  return atOnce(previewDeclared(buildState(cluster, declaring(declared)), morning));
}
const stepsOf = (plan: { steps: Step[] } | null | undefined) => plan?.steps.map(describeStep);

/** Activates each second until nothing is under way. */
function run(pool: SimulatedPool, declared: DeclaredCluster, seconds = 400): void {
  for (let turn = 0; turn < seconds; turn += 1) {
    activate(pool, declaring(declared));
    pool.now += 1000;
  }
}

test('the consent for a volume called "pool" is not that for forming the pool', () => {
  const shown = preview(withVolumes(volume('pool', 'replica 3')), bare);
  expect(shown.pieces.map(({ plan }) => plan?.goal.kind)).toEqual(['form-pool', 'create-volume']);
  expect(consentsIn(shown)[0]?.hash).toBe(shown.pieces[1]?.plan?.hash);
});

test('a volume is made with its options before it is started', () => {
  const shard = { options: { 'features.shard-block-size': '64MB' }, allow: ['web', '10.0.1.*'] };
  const { pieces, problems } = preview(withVolumes(volume('vol1', 'replica 2 arbiter 1 sharded', shard)));
  expect(problems).toEqual([]);
  expect(pieces).toMatchObject([
    {
      subject: 'vol1',
      sentence:
        'there is no volume vol1 yet: replica 3 arbiter 1, 1 subvolume; only the servers, web and 10.0.1.* may mount vol1; to admit another host: mortar volume allow vol1 ADDRESS',
      waitsFor: [],
    },
  ]);
  expect(stepsOf(pieces[0]?.plan)).toEqual([
    'create the brick directory /bricks/b1/vol1-1 on gluster1',
    'create the brick directory /bricks/b1/vol1-1 on gluster2',
    'create the brick directory /bricks/b1/vol1-1 on gluster3',
    'create the volume vol1 (replica 3 arbiter 1) of gluster1:/bricks/b1/vol1-1, gluster2:/bricks/b1/vol1-1, gluster3:/bricks/b1/vol1-1',
    'set user.mortar-hosts of vol1 to 10.0.0.1,10.0.0.2,10.0.0.3,127.0.0.1,gluster1,gluster2,gluster3',
    'set auth.allow of vol1 to 10.0.0.1,10.0.0.2,10.0.0.3,10.0.0.9,10.0.1.*,127.0.0.1,gluster1,gluster2,gluster3',
    'set features.shard of vol1 to on',
    'set features.shard-block-size of vol1 to 64MB',
    'start vol1',
  ]);
});

test('before the pool is there it is placed as if it were, and waits for it', () => {
  const declared = withVolumes(volume('vol1', 'replica 3'), volume('vol2', 'distribute', { subvolumes: 3 }));
  const { pieces } = preview(declared, bare);
  expect(pieces.map(({ subject }) => subject)).toEqual(['pool', 'vol1', 'vol2']);
  expect(pieces[1]?.waitsFor[0]).toMatch(/^the pool comes first: gluster2 and gluster3 are not in the pool/);
  expect(pieces[1]?.plan?.hash).toBe(preview(declared).pieces[0]?.plan?.hash);
  const places = pieces.map(({ plan }) =>
    plan?.steps.flatMap((step) => (step.kind === 'make-brick-directory' ? [step.mountPoint] : [])),
  );
  expect(new Set(places[1])).not.toEqual(new Set(places[2]));
});

test('from servers that are bare to volumes that are started, and then to rest', () => {
  const declared = withVolumes(
    volume('vol1', 'replica 2 arbiter 1', { options: { 'performance.cache-size': '512MB' } }),
    volume('vol2', 'distribute', { subvolumes: 2 }),
  );
  const pool = createPool({ ...bare, withoutGlusterd: ['gluster3'] });
  run(pool, declared);
  expect([...pool.memory.plans.values()].map(({ plan, status }) => [plan.goal.kind, status])).toEqual([
    ['form-pool', 'done'],
    ['create-volume', 'done'],
    ['create-volume', 'done'],
  ]);
  expect(pool.cluster.volumes).toMatchObject({
    vol1: { kind: 'arbiter', status: 'started', options: { 'performance.cache-size': '512MB' } },
    vol2: { kind: 'distribute', status: 'started' },
  });
  const { orders, findings } = activate(pool, declaring(declared));
  expect([orders, findings]).toEqual([[], []]);
});

test('an option that an operator changes is set again, or only told, as the declaration says', () => {
  const declared = withVolumes(volume('vol1', 'replica 3', { options: { 'server.root-squash': 'on' } }));
  const pool = createPool(whole);
  run(pool, declared, 100);
  present(pool.cluster.volumes.vol1, 'vol1').options = { 'server.root-squash': 'off' };
  const report = { ...declared, configuration: { drift: 'report' as const } };
  const told = activate(pool, declaring(report));
  expect([told.orders, told.findings.map(({ code, sentence }) => [code, sentence])]).toEqual([
    [],
    [
      [
        'not-as-declared',
        'server.root-squash of vol1 is off, and declared as on; it is not changed, because configuration.drift is "report"; to change it, apply the declaration again',
      ],
    ],
  ]);
  run(pool, declared, 400);
  expect(pool.cluster.volumes.vol1?.options).toEqual({ 'server.root-squash': 'on' });
});

test('what was shown is what is made; where that cannot be, it is shown again', () => {
  const declared = withVolumes(volume('vol1', 'replica 3'));
  const plan = present(preview(declared).pieces[0]?.plan, 'a plan');
  const spec = declaring(declared, 0, [{ subject: 'vol1', hash: plan.hash }]);
  const pool = createPool(whole);
  const waiting = activate(pool, spec);
  expect(waiting.findings[0]?.sentence).toMatch(
    /the plan shown before has ended; to choose other slots, apply the declaration again$/,
  );
  pool.memory = { ...pool.memory, plans: new Map([[plan.id, proposePlan(plan, 'a test')]]) };
  present(pool.cluster.servers.gluster1, 'gluster1').b1 = { isMounted: false };
  expect(
    activate(pool, spec)
      .findings.map(({ sentence }) => sentence)
      .join(),
  ).toMatch(/cannot be carried out: .*; if this persists, to choose other slots, apply/);
  present(pool.cluster.servers.gluster1, 'gluster1').b1 = {};
  expect(activate(pool, spec).plans).toMatchObject([{ plan: { hash: plan.hash }, status: 'running' }]);
});

test('a volume that an operator deletes is not made again before the declaration is applied again', () => {
  const declared = withVolumes(volume('vol1', 'replica 3'));
  const { plans, findings } = activate(createPool(whole), declaring(declared, 0, []));
  expect(plans).toEqual([]);
  expect(findings[0]?.sentence).toMatch(
    /; it existed or was not declared when the declaration was applied; to create it, apply the declaration again$/,
  );
});

test('one whose place was left to be chosen is not made a second time either', () => {
  const declared = withVolumes(volume('vol1', 'replica 3'));
  const pool = createPool(whole);
  run(pool, declared, 100);
  expect([...pool.memory.plans.values()].map(({ status }) => status)).toEqual(['done']);
  pool.cluster.volumes = {};
  const { plans, orders, findings } = activate(pool, declaring(declared));
  expect([plans, orders]).toEqual([[], []]);
  expect(findings.map(({ sentence }) => sentence).join()).toMatch(
    /; it was created and has been deleted; to create it again, apply the declaration again$/,
  );
  const again = activate(pool, declaring(declared, pool.now));
  expect(again.plans).toMatchObject([{ plan: { goal: { kind: 'create-volume' } }, status: 'running' }]);
});

test('one that is there is adopted as it is, and what cannot be changed is refused', () => {
  const there: ClusterSpec = {
    ...whole,
    volumes: {
      vol1: {
        kind: 'replicate',
        members: 3,
        bricks: [1, 2, 3].map((n) => `gluster${n}:b1/x`),
        status: 'stopped',
        options: { 'features.shard': 'on' },
      },
    },
  };
  const declared = withVolumes(
    volume('vol1', 'disperse 3 redundancy 1', {
      subvolumes: 2,
      size: '1TiB',
      options: { 'features.shard': 'off' },
    }),
  );
  expect(preview(declared, there).pieces.map(({ sentence }) => sentence)).toEqual([
    'vol1 has 100 GiB, and is declared with 1 TiB: mortar volume grow vol1',
    'vol1 has 1 subvolume, and is declared with 2: mortar volume grow vol1',
    'vol1 is stopped; to start it: mortar volume start vol1',
    'vol1 is replica 3, and declared as disperse 3 redundancy 1: Mortar cannot make that change; write "replica 3", or copy the files to a new volume',
    'features.shard of vol1 is on, and declared as off: it is not changed once there may be files',
  ]);
  expect(preview(declared, there).problems.map(({ pointer }) => pointer)).toEqual([
    '/volumes/0/type',
    '/volumes/0/options/features.shard',
  ]);
});

test('a size that does not fit is refused with every slot, and not while a server is still to come', () => {
  const declared = withVolumes(volume('vol1', 'replica 3', { size: '10TiB' }));
  const { problems } = preview(declared);
  expect(problems).toEqual([
    {
      pointer: '/volumes/0/size',
      sentence: expect.stringMatching(
        /^there is no room for vol1, which is declared as replica 3, 10 TiB in 1 subvolume: .*; gluster1:\/bricks\/b1: .*; gluster3:\/bricks\/b2: /,
      ),
    },
  ]);
  const four = { ...declared, servers: [...declared.servers, ...declare({ gluster4: '10.0.0.4' }).servers] };
  const later = preview(four);
  expect(later.problems).toEqual([]);
  expect(later.pieces[0]?.waitsFor).toContain('no data from gluster4 about the slots it offers');
});

test('two volumes that only fit one at a time are refused together', () => {
  const size = '70GiB';
  const one: ClusterSpec = { servers: alikeServers(3, { b1: {} }), volumes: {} };
  const [first, second] = [volume('vol1', 'replica 3', { size }), volume('vol2', 'replica 3', { size })];
  expect(preview(withVolumes(second), one).problems).toEqual([]);
  expect(preview(withVolumes(first, second), one).problems).toMatchObject([{ pointer: '/volumes/1/size' }]);
});

test.each<[string, (steps: Step[]) => Step[], RegExp]>([
  ['starts nothing', (steps) => steps.slice(0, -1), /gets its options and is started, in this order/],
  [
    'makes another volume',
    (steps) => steps.map((step) => (step.kind === 'create-volume' ? { ...step, replicaCount: 1 } : step)),
    /not the one of the goal/,
  ],
  [
    'puts two bricks of a set on one server',
    (steps) =>
      steps.map((step) =>
        step.kind === 'create-volume'
          ? { ...step, bricks: [step.bricks[0]!, step.bricks[0]!, step.bricks[1]!] }
          : step,
      ),
    /two bricks of one subvolume are on one server/,
  ],
  ['makes no directory', (steps) => steps.slice(1), /no step makes gluster1:\/bricks\/b1\/vol1-1/],
])('the judge refuses a plan that %s', (_, change, sentence) => {
  const declared = withVolumes(volume('vol1', 'replica 3', { size: '10GiB' }));
  const state = buildState(whole, declaring(declared));
  const found = previewRequest(state, { kind: 'create-volume', volume: 'vol1' as VolumeName }, morning);
  const plan = present('plan' in found ? found.plan : null, 'a plan');
  const cluster = viewCluster(state, morning);
  expect(checkPlan(plan, cluster, () => defaultPolicy)).toEqual([]);
  const steps = change(plan.steps);
  const forged = { ...plan, steps, hash: hashPlan({ ...plan, steps }) };
  expect(
    checkPlan(forged, cluster, () => defaultPolicy)
      .map((each) => each.sentence)
      .join(),
  ).toMatch(sentence);
});

test('without a size the largest disks are taken', () => {
  const disks = { b1: { sizeGiB: 10 }, b2: { sizeGiB: 400 } };
  const { pieces } = preview(withVolumes(volume('vol1', 'replica 3')), {
    ...whole,
    servers: alikeServers(3, disks),
  });
  expect(pieces[0]?.plan?.after.sizeBytes).toBe(400 * GiB);
});

test('while a declared disk is still to come, the place of a volume is chosen later', () => {
  const disk = { device: '/dev/disk/by-id/x' as AbsolutePath, mount: '/bricks/b9' as AbsolutePath };
  const declared = withVolumes(volume('vol1', 'replica 3', { size: '1PiB' }));
  const servers = declared.servers.map((server) => ({ ...server, disks: [disk] }));
  const { pieces, problems } = preview({ ...declared, servers });
  expect(problems).toEqual([]);
  expect(pieces.at(-1)).toMatchObject({ subject: 'vol1', plan: null });
  expect(pieces.at(-1)?.waitsFor[0]).toBe('gluster1 does not offer /bricks/b9 yet');
});
