// A server whose slots are unknown may have free ones. Mortar neither buys disks instead, nor places bricks as if its zone did not exist.

import { describe, expect, test } from 'vitest';
import { exportCluster } from '../../../../coordinator/core/declared/export-cluster.ts';
import { consentsIn, previewDeclared } from '../../../../coordinator/core/declared/preview-declared.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { atOnce } from '../../../../shared/lib/in-parts.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { AbsolutePath, ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import type { Report, SectionName } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { diskSupply, providedDisk } from '../../../support/clusters/disk-supply.ts';
import { cluster, decide } from '../../../support/plans/decided-growth.ts';
import { failed } from '../../../support/reports/section-changes.ts';

const twoServers = cluster(12.35);
/** Without gluster2, all slots are in one rack. */
const twoRacks: ClusterSpec = {
  ...twoServers,
  servers: { ...alikeServers(4, { b2: {} }), ...twoServers.servers },
  zones: { gluster1: 'rack1', gluster2: 'rack2', gluster3: 'rack1', gluster4: 'rack1' },
};
const [vol1, vol2] = ['vol1', 'vol2'] as [VolumeName, VolumeName];
const noData = 'not all slots of gluster2 are known (to see why: mortar servers gluster2)';

const without = (section: SectionName) => onServer('gluster2', () => ({ [section]: failed }));

function declaringVolume(addresses: Record<string, string>) {
  const volume = { name: vol2, type: 'replica 2', subvolumes: 1, tags: [], options: {} };
  return declaring({ ...declare(addresses), volumes: [volume] });
}

const justStarted = onServer('gluster2', ({ slots }) => ({ slots: { ...slots, value: [] } as typeof slots }));

function withDeclaredSlot() {
  const declared = declare({ gluster2: '10.0.0.2' });
  const servers = declared.servers.map((server) => ({ ...server, slots: ['/bricks/b2' as AbsolutePath] }));
  return declaring({ ...declared, servers }).rest ?? {};
}

describe.each([
  ['cannot be read', without('slots'), {}],
  ['lack a declared one', justStarted, withDeclaredSlot()],
  ['lack a disk of the provider', justStarted, { providedDisks: new Map([providedDisk('gluster2', 1)]) }],
])('while the slots of a server %s, an automatic expansion', (_, change, rest) => {
  test('does not put both copies into one rack', () => {
    const { decision, plan } = decide(twoRacks, autoPolicy, { change, rest });
    expect(plan).toBeNull();
    expect(decision.sentence).toContain(`only rack1 has one while ${noData}`);
  });

  test('buys no disk', () => {
    expect(decide(twoServers, autoPolicy, { change, rest: { ...rest, diskSupply } })).toMatchObject({
      decision: { kind: 'waiting' },
      plan: null,
    });
  });

  test('uses another server of the same rack', () => {
    const pool = { ...twoRacks, zones: { ...twoRacks.zones, gluster4: 'rack2' } };
    const { plan } = decide(pool, autoPolicy, { change, rest });
    expect(plan?.steps.map(({ server }) => server)).toContain('gluster4');
  });

  test('does not wait for it if the policy excludes it', () => {
    const placement = { ...autoPolicy.placement, excludeServers: ['gluster2' as ServerName] };
    expect(decide(twoRacks, { ...autoPolicy, placement }, { change, rest }).plan?.goal.kind).toBe('grow');
  });
});

test.each<PlanRequest>([
  { kind: 'grow', volume: vol1 },
  { kind: 'create-volume', volume: vol2 },
  { kind: 'retire', server: 'gluster1' as ServerName },
  {
    kind: 'replace-brick',
    volume: vol1,
    brick: { host: 'gluster2' as ServerName, path: '/bricks/b1/vol1-1' as AbsolutePath },
    onto: null,
  },
])('a request to $kind waits', (request) => {
  const state = buildState(twoRacks, {
    ...declaringVolume({ gluster1: '10.0.0.1' }),
    change: without('slots'),
  });
  expect(previewRequest(state, request, morning)).toMatchObject({
    decision: { sentence: expect.stringContaining(noData) },
    plan: null,
  });
});

test.each([
  ['slots', 'without', {}],
  ['slots', 'with', { diskSupply }],
  ['filesystems', 'without', {}],
  ['filesystems', 'with', { diskSupply }],
  ['gluster', 'without', {}],
  ['gluster', 'with', { diskSupply }],
] as const)('a declared volume waits for the section %s, %s a disk provider', (section, _, supply) => {
  const { rest, ...spec } = declaringVolume({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' });
  const state = buildState(twoServers, { ...spec, rest: { ...rest, ...supply }, change: without(section) });
  const { problems, pieces } = atOnce(previewDeclared(state, morning));
  expect(problems).toEqual([]);
  expect(pieces.at(-1)?.disks).toBeUndefined();
  expect(pieces.at(-1)?.waitsFor.join()).toContain('gluster2');
});

test('an approved volume with tags waits for its slots, and is not cancelled', () => {
  const pool = { servers: alikeServers(2, { b1: { tags: ['ssd'] } }), volumes: {} };
  const volume = { name: vol2, type: 'replica 2', subvolumes: 1, tags: ['ssd'], options: {} };
  const declared = { ...declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' }), volumes: [volume] };
  const shown = atOnce(previewDeclared(buildState(pool, declaring(declared)), morning));
  const plan = present(shown.pieces[0]?.plan, 'the plan');
  const { change, rest } = declaring(declared, 0, consentsIn(shown));
  const statusAfter = (more: (report: Report) => Report) => {
    const state = buildState(pool, {
      change: (report) => more(change?.(report) ?? report),
      rest: { ...rest, plans: new Map([[plan.id, proposePlan(plan, 'admin')]]) },
    });
    return reconcile(state, morning).plans[0]?.status ?? 'proposed';
  };
  expect(statusAfter(without('slots'))).toBe('proposed');
  expect(statusAfter((report) => report)).toBe('running');
});

test('the export names the server whose slots are missing', () => {
  const view = viewCluster(buildState(twoServers, { change: without('slots') }), morning);
  expect(exportCluster(null, view).omissions).toEqual([
    'slots of gluster2 may be left out: they could not be read',
  ]);
});

test.each([
  ['proposed', 'plan'],
  ['cancelled', 'auto'],
] as const)('no other expansion replaces a %s one whose slot is unknown', (status, mode) => {
  const plan = present(decide(twoServers, autoPolicy).plan, 'the plan');
  const ending = status === 'cancelled' && { endedAt: morning - 2 * hourMs, cancelledBy: 'admin' };
  const plans = new Map([[plan.id, { ...proposePlan(plan), status, ...ending }]]);
  const found = decide(
    { ...twoRacks, zones: {} },
    { ...autoPolicy, mode },
    {
      change: without('slots'),
      rest: { plans },
    },
  );
  expect(found).toMatchObject({ plan: null, changed: null, decision: { reasons: [noData] } });
});

test('a new volume does not wait for a server that its policy excludes', () => {
  const state = buildState(twoRacks, {
    ...declaringVolume({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' }),
    policies: {
      vol2: { placement: { ...autoPolicy.placement, excludeServers: ['gluster2' as ServerName] } },
    },
    change: without('slots'),
  });
  expect(previewRequest(state, { kind: 'create-volume', volume: vol2 }, morning)).toMatchObject({
    decision: { kind: 'proposed' },
  });
});
