// Servers that are declared become one pool: who takes whom in, what is refused, and how it comes about automatically.
import { expect, test } from 'vitest';
import { checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { PeerUuid, ServerName } from '../../../../shared/model/names.ts';
import { describeStep, type Step } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { activate, createPool, runToEnd, stateOf } from '../../../support/plans/simulated-pool.ts';
import { failed, gluster } from '../../../support/reports/section-changes.ts';

const declared: DeclaredCluster = declare({
  gluster1: '10.0.0.1',
  gluster2: '10.0.0.2',
  gluster3: '10.0.0.3',
});
const bare: ClusterSpec = { servers: alikeServers(3, { b1: {} }), volumes: {}, pools: [] };
const on = (server: string): ClusterSpec['volumes'][string] => ({
  kind: 'distribute',
  bricks: [`${server}:b1/vol`],
});

function preview(cluster: ClusterSpec, spec: StateSpec = declaring(declared)) {
  const found = previewRequest(buildState(cluster, spec), { kind: 'form-pool' }, morning);
  if ('notFound' in found) throw new Error(found.notFound);
  return found;
}

const start = (n: number) => `start glusterd on gluster${n}, now and at each boot`;
const probe = (from: number, to: number) => `add gluster${to} to the pool of gluster${from} (peer probe)`;

test.each<[string, ClusterSpec, string[]]>([
  [
    'servers that are alone join the first of them, and one of them names it',
    bare,
    [start(1), start(2), start(3), probe(1, 2), probe(1, 3), probe(2, 1)],
  ],
  [
    'a newcomer joins the pool that there is, in which all names are known',
    { ...bare, pools: [['gluster2', 'gluster3']] },
    [start(1), start(2), probe(2, 1)],
  ],
  [
    'a server that has volumes takes the others in',
    { ...bare, volumes: { vol1: on('gluster3') } },
    [start(1), start(2), start(3), probe(3, 1), probe(3, 2), probe(1, 3)],
  ],
  ['a whole pool is left alone', { ...bare, pools: [['gluster1', 'gluster2', 'gluster3']] }, []],
  [
    'one that glusterd does not run on is started first',
    { ...bare, pools: [['gluster1', 'gluster2']], withoutGlusterd: ['gluster3'] },
    [start(1), start(3), probe(1, 3)],
  ],
  [
    'a member whose glusterd is down is not touched',
    { ...bare, pools: [['gluster1', 'gluster2', 'gluster3']], withoutGlusterd: ['gluster2'] },
    [],
  ],
])('%s', (_, cluster, steps) => {
  expect(preview(cluster).plan?.steps.map(describeStep) ?? []).toEqual(steps);
});

const renamed = (report: Parameters<NonNullable<StateSpec['change']>>[0]) =>
  onServer('gluster2', ({ gluster }) => {
    const value = seenValue(gluster);
    const peers = value.peers.map((peer) =>
      peer.hostNames[0] === 'gluster1' ? { ...peer, hostNames: ['10.0.0.1'] } : peer,
    );
    return { gluster: { kind: 'seen', seenAt: morning, value: { ...value, peers } } };
  })(report);

test('while a declared server is silent no pool is founded, as the silent ones may be one', () => {
  const { decision } = preview(bare, { ...declaring(declared), silentMs: { gluster3: 90_000 } });
  expect(decision.sentence).toBe('the pool cannot be formed now: gluster3 is offline');
});

test('a member that another knows by its address alone is probed by its name', () => {
  const spec = declaring(declared);
  const change: StateSpec['change'] = (report) => renamed(spec.change?.(report) ?? report);
  const { plan } = preview({ ...bare, pools: [Object.keys(bare.servers)] }, { ...spec, change });
  expect(plan?.steps.map(describeStep)).toEqual([probe(2, 1)]);
  expect(plan?.reasons).toEqual(['gluster2 does not know gluster1 by that name']);
});

const cloned: StateSpec['change'] = (report) =>
  onServer('gluster3', ({ gluster }) => ({
    gluster: {
      kind: 'seen',
      seenAt: morning,
      value: { ...seenValue(gluster), uuid: '00000000-0000-4000-8000-000000000001' as PeerUuid },
    },
  }))(declaring(declared).change?.(report) ?? report);

test.each<[string, ClusterSpec, StateSpec, RegExp]>([
  [
    'a clone',
    bare,
    { ...declaring(declared), change: cloned },
    /^the pool cannot be formed: glusterd has the same UUID \S+ on gluster1 and gluster3: one is a clone of the other: on the clone, .* remove \/var\/lib\/glusterd\/glusterd.info/,
  ],
  [
    'two pools',
    {
      servers: alikeServers(4, { b1: {} }),
      volumes: {},
      pools: [
        ['gluster1', 'gluster2'],
        ['gluster3', 'gluster4'],
      ],
    },
    declaring(declared),
    /gluster3 is in another pool than gluster1 already, with gluster4: detach it there first/,
  ],
  [
    'a pool of which no server is declared, even if it is offline',
    { servers: alikeServers(5, { b1: {} }), volumes: {}, pools: [['gluster4', 'gluster5']] },
    { ...declaring(declared), silentMs: { gluster4: 90_000, gluster5: 90_000 } },
    /gluster1 cannot join the existing pool, because none of its servers is declared: add gluster4 and gluster5,/,
  ],
  [
    'volumes on two servers that are alone',
    { ...bare, volumes: { vol1: on('gluster1'), vol2: on('gluster2') } },
    declaring(declared),
    /gluster2 has volumes of its own \(vol2\), and Gluster takes no server with volumes into a pool/,
  ],
  [
    'GlusterFS 11 on a server that would join volumes of version 10',
    { ...bare, volumes: { vol1: on('gluster1') } },
    {
      ...declaring(declared),
      change: onServer(
        'gluster2',
        gluster(() => ({ version: '11.1' })),
      ),
    },
    /GlusterFS 11.1 on gluster2 cannot copy the volumes of gluster1, which runs 10.3/,
  ],
  [
    'a server that has not taken its names yet',
    bare,
    { ...declaring(declared), change: (report) => report },
    /^the pool cannot be formed now: gluster1 has not applied its configuration yet$/,
  ],
])('%s is in the way', (_, cluster, spec, sentence) => {
  const { decision } = preview(cluster, spec);
  expect(decision).toMatchObject({ kind: 'blocked', sentence: expect.stringMatching(sentence) });
});

test('it comes about automatically, and then there is nothing left to do', () => {
  const pool = createPool({ ...bare, withoutGlusterd: ['gluster2'] });
  const record = runToEnd(pool, declaring(declared));
  expect(record).toMatchObject({ status: 'done', approvedBy: 'declaration' });
  expect(pool.cluster.pools).toEqual([['gluster1', 'gluster2', 'gluster3']]);
  expect(pool.orders.map(({ step }) => step)).toContainEqual(
    expect.objectContaining({
      kind: 'probe-peer',
      name: 'gluster2',
      peer: '00000000-0000-4000-8000-000000000002',
    }),
  );
  const before = pool.orders.length;
  pool.now += 60_000;
  const quiet = activate(pool, declaring(declared));
  expect([quiet.plans, quiet.orders, quiet.findings]).toEqual([[], [], []]);
  expect(pool.orders).toHaveLength(before);
});

test('what failed is told, and tried again when it is declared again', () => {
  const pool = createPool(bare);
  pool.interfere = ({ step }) => (step.kind === 'probe-peer' ? 'failed' : undefined);
  expect(runToEnd(pool, declaring(declared))).toMatchObject({ status: 'failed' });
  pool.now += 600_000;
  const stuck = activate(pool, declaring(declared));
  expect(stuck.plans).toEqual([]);
  expect(stuck.findings.map(({ code, sentence }) => [code, sentence])).toEqual([
    [
      'not-as-declared',
      expect.stringMatching(
        /^gluster2 and gluster3 are not in the pool of gluster1; pool-\S+ failed: .*again$/,
      ),
    ],
  ]);
  pool.interfere = () => undefined;
  const again = activate(pool, declaring(declared, pool.now));
  expect(again.plans).toMatchObject([{ status: 'running' }]);
});

test('a member that an operator detaches is only told of where edits by hand are, once the pool was formed', () => {
  const pool = createPool(bare);
  const reporting: DeclaredCluster = { ...declared, configuration: { drift: 'report' } };
  expect(runToEnd(pool, declaring(reporting))).toMatchObject({ status: 'done' });
  pool.cluster.pools = [['gluster1', 'gluster2']];
  pool.now += 60_000;
  const told = activate(pool, declaring(reporting));
  expect([told.plans, told.orders]).toEqual([[], []]);
  expect(told.findings.map(({ sentence }) => sentence).join()).toMatch(
    /gluster3 is not in the pool of gluster1; it is not changed, because configuration.drift is "report"; to change it, apply the declaration again$/,
  );
  const again = activate(pool, declaring(reporting, pool.now, [{ subject: 'pool', hash: null }]));
  expect(again.plans).toMatchObject([{ status: 'running' }]);
});

test('a server that was retired since is not taken in again', () => {
  const pool = createPool({ ...bare, pools: [['gluster1', 'gluster2']] });
  const retired = {
    plan: { goal: { kind: 'retire', server: 'gluster3' as ServerName } },
    ...{ status: 'done', startedAt: morning - 5_000, endedAt: morning - 1_000, steps: [] },
  };
  const plans = new Map([['retire-gluster3-1', retired]]) as never;
  const spec = declaring(declared);
  expect(preview(pool.cluster, { ...spec, rest: { ...spec.rest, plans } }).decision.kind).toBe(
    'nothing-to-do',
  );
  const later = declaring(declared, morning);
  expect(preview(pool.cluster, { ...later, rest: { ...later.rest, plans } }).decision.kind).toBe('proposed');
});

test.each<[string, (steps: Step[]) => Step[], RegExp]>([
  [
    'a stranger',
    (steps) => [
      ...steps,
      { kind: 'probe-peer', server: 'gluster1' as ServerName, name: 'other' as ServerName, peer: null },
    ],
    /other is not a server of the goal/,
  ],
  [
    'itself',
    ([, , , first]) => [{ ...first!, server: 'gluster2' as ServerName } as Step],
    /gluster2 is to probe itself/,
  ],
  [
    'an unknown glusterd',
    ([, , , first]) => [{ ...first!, peer: null } as Step],
    /not known which glusterd runs on gluster2/,
  ],
  [
    'another machine',
    ([, , , first]) => [{ ...first!, peer: '00000000-0000-4000-8000-000000000009' } as Step],
    /is another than the plan says/,
  ],
])('the judge refuses to probe %s', (_, change, sentence) => {
  const state = buildState(bare, declaring(declared));
  const plan = present(preview(bare).plan, 'a plan');
  const steps = change(plan.steps);
  const forged = { ...plan, steps, hash: hashPlan({ ...plan, steps }) };
  const violations = checkPlan(forged, viewCluster(state, morning), () => defaultPolicy);
  expect(violations.map((each) => each.sentence).join()).toMatch(sentence);
  expect(
    checkPlan(
      plan,
      viewCluster(stateOf(createPool(bare), declaring(declared)), morning),
      () => defaultPolicy,
    ),
  ).toEqual([]);
});

test('a pool with bricks whose glusterds are all stopped is not formed again', () => {
  const spec = declaring(declared);
  const change: StateSpec['change'] = (report) =>
    onServer(report.server, () => ({ gluster: { ...failed, code: 'command-failed' } }))(spec.change!(report));
  const { decision } = preview(
    { servers: bare.servers, volumes: { vol1: on('gluster1') } },
    { ...spec, change },
  );
  expect(decision.kind).toBe('blocked');
  expect(decision.reasons).toContain('gluster1 has bricks, and its glusterd cannot be read');
});
