// A server that is retired: every brick gets another place and is healed before the next, and then it leaves the pool.
import { expect, test } from 'vitest';
import { approvePlan, checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath, ServerName } from '../../../../shared/model/names.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { uuidOf } from '../../../support/clusters/build-gluster.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { activate, createPool, stateOf } from '../../../support/plans/simulated-pool.ts';
import { gluster } from '../../../support/reports/section-changes.ts';

const off: StateSpec = { policies: { vol1: { mode: 'off' }, vol2: { mode: 'off' } } };

/** Two volumes on three of four servers; the third has two free disks. */
const pool4: ClusterSpec = {
  servers: alikeServers(4, { b1: { freePercent: 80 }, b2: {} }),
  volumes: {
    vol1: { kind: 'replicate', members: 3, bricks: [1, 2, 4].map((n) => `gluster${n}:b1/vol1-1`) },
    vol2: { kind: 'replicate', members: 3, bricks: [1, 2, 4].map((n) => `gluster${n}:b2/vol2-1`) },
  },
};

const without3 = ({ gluster3: _, ...rest }: ClusterSpec['servers']): ClusterSpec['servers'] => rest;

function preview(server: string, cluster: ClusterSpec = pool4, spec: StateSpec = {}) {
  const request = { kind: 'retire', server: server as ServerName } as const;
  const found = previewRequest(buildState(cluster, { ...off, ...spec }), request, morning);
  if ('notFound' in found) throw new Error(found.notFound);
  return found;
}
const kinds = (plan: Plan | null) => plan?.steps.map(({ kind }) => kind);
const replace = ['make-brick-directory', 'replace-brick', 'heal'];

test('each of its bricks gets another place before it leaves the pool', () => {
  const { decision, plan } = preview('gluster4');
  expect(decision).toMatchObject({ kind: 'proposed', volume: null });
  expect(kinds(plan)).toEqual([...replace, ...replace, 'detach-peer']);
  expect(plan?.goal).toMatchObject({ kind: 'retire', volumes: [{ volume: 'vol1' }, { volume: 'vol2' }] });
  const hosts = plan?.steps.flatMap((step) => (step.kind === 'replace-brick' ? [step.new.host] : []));
  expect(hosts).toEqual(['gluster3', 'gluster3']);
  const own = decision.candidates.filter(({ server }) => server === 'gluster4');
  expect(own.map(({ reason }) => reason)).toEqual(Array(2).fill('gluster4 will be retired'));
});

test.each(['gluster3', 'gluster4'])(
  '%s stays while the agents cannot read a volume of the pool',
  (server) => {
    const unread = [{ kind: 'volume' as const, name: 'vol9', id: null, problem: 'it is damaged' }];
    const change = onServer(
      'gluster1',
      gluster(() => ({ unread })),
    );
    const { decision } = preview(server, pool4, { change });
    expect(decision).toMatchObject({ kind: 'blocked' });
    expect(decision.reasons).toContain('gluster1 cannot read the volume vol9: it is damaged');
  },
);

test('one without a brick just leaves', () => {
  expect(kinds(preview('gluster3').plan)).toEqual(['detach-peer']);
});

test.each([
  ['leaves if it is dead, because it blocks all other changes', false, 'proposed'],
  ['stays if only its agent is silent', true, 'blocked'],
])('one without a brick %s', (_, isConnected, kind) => {
  const asSeen = gluster(({ peers }) => ({
    peers: peers.map((peer) => (peer.uuid === uuidOf(pool4, 'gluster3') ? { ...peer, isConnected } : peer)),
  }));
  const change = (report: Report) => onServer(report.server, asSeen)(report);
  const { decision } = preview('gluster3', pool4, { silentMs: { gluster3: 600_000 }, change });
  expect(decision.kind).toBe(kind);
});

test.each<[string, ClusterSpec, StateSpec, string[]]>([
  ['nothing at all, where there is no volume', { ...pool4, volumes: {} }, {}, []],
  [
    'no volume, whatever is wrong with the first of them',
    { ...pool4, volumes: { ...pool4.volumes, abc: { kind: 'distribute', status: 'stopped', bricks: [] } } },
    {},
    [],
  ],
  [
    'a rebalance of a volume, which is nothing to the pool',
    { ...pool4, volumes: { vol1: { ...pool4.volumes.vol1!, rebalance: { status: 'started' } } } },
    {},
    [],
  ],
  [
    'a silent member',
    { ...pool4, volumes: {} },
    { silentMs: { gluster2: 60_000 } },
    ['no recent data from gluster2'],
  ],
  [
    'a freeze',
    { ...pool4, volumes: {} },
    { rest: { intent: { ...defaultClusterIntent, isFrozen: true } } },
    ['the cluster is frozen'],
  ],
])('one without a brick is kept by %s', (_, cluster, spec, reasons) => {
  const { decision } = preview('gluster3', cluster, spec);
  expect(decision.kind).toBe(reasons.length === 0 ? 'proposed' : 'blocked');
  if (reasons.length > 0) expect(decision.reasons).toEqual(expect.arrayContaining(reasons));
});

test.each<[string, string, ClusterSpec, StateSpec, string, RegExp]>([
  [
    'there is no other place',
    'gluster4',
    { ...pool4, servers: without3(alikeServers(4, { b1: {}, b2: {} })) },
    {},
    'no-room',
    /needs a usable slot on a server without its other bricks/,
  ],
  [
    'a volume has no copies',
    'gluster4',
    {
      ...pool4,
      volumes: { vol1: { kind: 'distribute', bricks: ['gluster4:b1/vol1-1', 'gluster1:b1/vol1-1'] } },
    },
    {},
    'blocked',
    /no other brick has the files of gluster4:\S+, because vol1 is a distribute volume\. To move them to other bricks: mortar volume shrink vol1 --subvolume 1\. If these/,
  ],
  [
    'another server is silent',
    'gluster4',
    pool4,
    { silentMs: { gluster2: 60_000 } },
    'blocked',
    /no recent data from gluster2/,
  ],
])('it is not planned when %s', (_, server, cluster, spec, kind, sentence) => {
  const { decision } = preview(server, cluster, spec);
  expect(decision.kind).toBe(kind);
  expect(decision.reasons.join('\n')).toMatch(sentence);
});

test('the judge finds a brick that would stay, two on one filesystem, and a detachment that is not last', () => {
  const good = preview('gluster4').plan!;
  const judge = (steps: Plan['steps']): string => {
    const plan = { ...good, steps, hash: hashPlan({ goal: good.goal, steps }) };
    const cluster = viewCluster(buildState(pool4), morning);
    return checkPlan(plan, cluster, () => defaultPolicy)
      .map(({ law, sentence }) => `${law} ${sentence}`)
      .join('\n');
  };
  expect(judge(good.steps)).toBe('');
  expect(judge(good.steps.slice(3))).toMatch(/^10 gluster4:\/bricks\/b1\/vol1-1 would stay on gluster4/m);
  expect(judge(good.steps.slice(0, -1))).toMatch(/^form another server takes gluster4 out of the pool/m);
  const evil = { ...good.steps[0]!, path: '/etc/evil', mountPoint: '/' } as Plan['steps'][number];
  expect(judge([evil, ...good.steps])).toMatch(/^form/m);
  const renamed = { ...good.steps.at(-1)!, name: 'gluster1' } as Plan['steps'][number];
  expect(judge([...good.steps.slice(0, -1), renamed])).toMatch(
    /^6 \S+ does not know the peer that leaves as gluster1/m,
  );
  const first = good.steps.slice(0, 3);
  expect(judge([...first, ...first, ...good.steps.slice(-1)])).toMatch(
    /^3 two bricks of vol1 would share a filesystem/m,
  );
});

test('each volume is judged by its own policy, when it is planned and when it is approved', () => {
  const placement = { ...defaultPolicy.placement, excludeServers: ['gluster3' as ServerName] };
  const strict = { vol1: { mode: 'off' }, vol2: { mode: 'off', placement } } as const;
  const approve = (policies: StateSpec['policies'], defaults = defaultPolicy) => {
    const plan = preview('gluster4').plan!;
    const plans = new Map([[plan.id, proposePlan(plan)]]);
    const intent = { ...defaultClusterIntent, defaults };
    const state = buildState(pool4, { policies: policies ?? {}, rest: { plans, intent } });
    const change = approvePlan(state, { id: plan.id, hash: plan.hash, who: 'ann' }, morning);
    return change.ok ? 'approved' : change.sentence;
  };
  expect(approve(strict)).toMatch(
    /gluster3:\/bricks\/\S+ would be on gluster3, which placement.excludeServers/,
  );
  expect(approve(off.policies, { ...defaultPolicy, placement })).toBe('approved');
  const { decision } = preview('gluster4', pool4, {
    rest: { intent: { ...defaultClusterIntent, defaults: { ...defaultPolicy, placement } } },
  });
  expect(decision.kind).toBe('proposed');
});

test('the space that it states is that of the new disks, and the judge holds it against them', () => {
  const servers = { ...pool4.servers, gluster3: { b1: { sizeGiB: 60 }, b2: {} } };
  const { plan } = preview('gluster4', { ...pool4, servers });
  const GiB = 1024 ** 3;
  expect(plan?.before).toMatchObject({ subvolumes: 2, bricks: 6, sizeBytes: 200 * GiB });
  expect(plan?.after).toMatchObject({ subvolumes: 2, bricks: 6, sizeBytes: 160 * GiB });
  const found = checkPlan(
    { ...plan!, after: plan!.before },
    viewCluster(buildState({ ...pool4, servers }), morning),
    () => defaultPolicy,
  );
  expect(found.map(({ law, sentence }) => `${law} ${sentence}`)).toEqual([
    '5 the volumes of gluster4 would have 2 subvolumes of 6 bricks with 160 GiB, and the plan says 2 subvolumes of 6 bricks with 200 GiB',
  ]);
});

test('the judge counts together what comes to one filesystem', () => {
  const servers = alikeServers(4, { b1: { freePercent: 40 }, b2: { freePercent: 40 } });
  const roomy = { ...pool4, servers: { ...servers, gluster3: { b1: {}, b2: {} } } };
  const good = preview('gluster4', roomy).plan!;
  const aside = (step: Step): Step => {
    const onto = (path: string) => path.replace(/^\/bricks\/b[12]/, '/bricks/b1') as AbsolutePath;
    if (step.kind === 'make-brick-directory')
      return { ...step, path: onto(step.path), mountPoint: '/bricks/b1' as AbsolutePath };
    if (step.kind === 'replace-brick')
      return {
        ...step,
        new: { ...step.new, path: onto(step.new.path) },
        mountPoint: '/bricks/b1' as AbsolutePath,
      };
    return step.kind === 'heal' ? { ...step, brick: { ...step.brick, path: onto(step.brick.path) } } : step;
  };
  const steps = good.steps.map(aside);
  const plan = { ...good, steps, hash: hashPlan({ goal: good.goal, steps }) };
  const found = checkPlan(plan, viewCluster(buildState(roomy), morning), () => defaultPolicy);
  expect(found.map(({ law, sentence }) => `${law} ${sentence}`)).toEqual([
    'placement the filesystem of gluster3:/bricks/b1/vol2-1 would be too full from the start: nothing would be free',
  ]);
});

test('it is carried out to its end, one replacement at a time, and the server is gone', () => {
  const pool = createPool(pool4);
  const plan = preview('gluster4').plan!;
  pool.memory = { ...pool.memory, plans: new Map([[plan.id, proposePlan(plan)]]) };
  const change = approvePlan(stateOf(pool, off), { id: plan.id, hash: plan.hash, who: 'ann' }, pool.now);
  if (!change.ok) throw new Error(change.sentence);
  pool.memory = { ...pool.memory, plans: new Map([[plan.id, change.record]]) };
  for (let turn = 0; turn < 20; turn += 1) {
    const { orders } = activate(pool, off);
    expect(orders.length).toBeLessThanOrEqual(1);
    pool.now += 1000;
  }
  expect([...pool.memory.plans.values()][0]).toMatchObject({ status: 'done', message: null });
  expect(pool.orders.map(({ step }) => step.kind)).toEqual([...replace, ...replace, 'detach-peer']);
  expect(Object.keys(pool.cluster.servers)).toEqual(['gluster1', 'gluster2', 'gluster3']);
});
