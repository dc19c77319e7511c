// Each code of the catalogue, found for its own cause and said in one sentence; nothing is found in a healthy cluster.

import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { healthOf } from '../../../../coordinator/core/health/health-of.ts';
import { makeFinding } from '../../../../coordinator/core/health/make-finding.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { type Finding, findingCatalogue, findingCodes } from '../../../../shared/model/findings/finding.ts';
import { writeRemedy } from '../../../../shared/model/findings/remedy.ts';
import type { PlanId, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  autoPolicy,
  buildState,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { activate, createPool, stateOf } from '../../../support/plans/simulated-pool.ts';
import { emptied } from './cause-states.ts';
import { configurationCases } from './configuration-cases.ts';
import { declaredCases } from './declared-cases.ts';
import { diskCases } from './disk-cases.ts';
import { diskSupplyCases } from './disk-supply-cases.ts';
import { expansionCases } from './expansion-cases.ts';
import { clusterWith, findingCases, found, named, off, seen, withChange } from './finding-cases.ts';
import { firewallCases } from './firewall-cases.ts';
import { gatewayCases } from './gateway-cases.ts';
import { glusterCases } from './gluster-cases.ts';
import { healCases } from './heal-cases.ts';
import { ipv6Cases } from './ipv6-cases.ts';
import { limitCases } from './limit-cases.ts';
import { loadCases } from './load-cases.ts';
import { meshCases, noTrouble } from './mesh-cases.ts';
import { messageCases } from './message-cases.ts';
import { mountCases } from './mount-cases.ts';
import { moveCases } from './move-cases.ts';
import { optionCases } from './option-cases.ts';
import { outsiderCases } from './outsider-cases.ts';
import { ownCases } from './own-cases.ts';
import { policyCases } from './policy-cases.ts';
import { portCases } from './port-cases.ts';
import { quotaCases } from './quota-cases.ts';
import { redundancyCases } from './redundancy-cases.ts';
import { removalCases } from './removal-cases.ts';
import { replicationCases } from './replication-cases.ts';
import { rootCases } from './root-cases.ts';
import { scrubCases } from './scrub-cases.ts';
import { snapshotCases } from './snapshot-cases.ts';
import { stuckCases } from './stuck-cases.ts';
import { tamperCases } from './tamper-cases.ts';
import { thinPoolCases } from './thin-pool-cases.ts';
import { unreadCases } from './unread-cases.ts';

test('a healthy cluster has no findings', () => {
  expect(found(buildState(clusterWith()))).toEqual([]);
});

const allCases = [
  ...findingCases,
  ...meshCases,
  ...portCases,
  ...configurationCases,
  ...firewallCases,
  ...outsiderCases,
  ...messageCases,
  ...removalCases,
  ...moveCases,
  ...stuckCases,
  ...declaredCases,
  ...tamperCases,
  ...healCases,
  ...mountCases,
  ...gatewayCases,
  ...ipv6Cases,
  ...limitCases,
  ...loadCases,
  ...policyCases,
  ...diskCases,
  ...thinPoolCases,
  ...diskSupplyCases,
  ...glusterCases,
  ...redundancyCases,
  ...unreadCases,
  ...quotaCases,
  ...snapshotCases,
  ...rootCases,
  ...expansionCases,
  ...scrubCases,
  ...optionCases,
  ...ownCases,
  ...replicationCases,
];

test.each(allCases)('%s is found', (_, ask, expected) => {
  expect(ask()).toEqual(expected);
});

test('every code of the catalogue has a case here', () => {
  const codes = new Set(allCases.flatMap(([, ask]) => ask().map(([code]) => code)));
  expect([...codes].sort()).toEqual([...findingCodes].sort());
});

test.each<[string, () => State]>([
  [
    'an agent that started a moment ago and has not beaten yet',
    () => {
      const state = buildState(clusterWith());
      const servers = [...state.servers].map(
        ([name, server]) => [name, { ...server, beat: null, beatAt: null }] as const,
      );
      return { ...state, servers: new Map(servers) };
    },
  ],
  [
    'the bricks of a volume that was stopped',
    () => {
      const cluster = clusterWith();
      return buildState({ ...cluster, volumes: { vol1: { ...cluster.volumes.vol1!, status: 'stopped' } } });
    },
  ],
  [
    'a server that knows more addresses of itself than the others do',
    () => withChange('gluster2', named('gluster2', { addresses: ['10.0.0.2', 'fe80::2'] })),
  ],
  [
    'an unknown name',
    () => {
      const unknown = named('gluster2', { addresses: [], error: 'ENOTFOUND' });
      const change = (report: Report) =>
        ['gluster1', 'gluster2', 'gluster3'].reduce(
          (left, server) => onServer(server, unknown)(left),
          report,
        );
      return buildState(clusterWith(), { change });
    },
  ],
])('%s is nothing to report', (_, make) => {
  expect(found(make())).toEqual([]);
});

test.each(noTrouble)('%s: the mesh finds nothing', (_, ask) => {
  expect(ask()).toEqual([]);
});

test('what a silent server said last is not repeated as a finding', () => {
  const change = onServer('gluster2', ({ bricks }) => ({
    bricks: seen(seenValue(bricks).map((brick) => ({ ...brick, isUp: false }))),
  }));
  const codes = found(buildState(clusterWith(), { change, silentMs: { gluster2: 20_000 } })).map(
    ([code]) => code,
  );
  expect(codes).toEqual(['server-silent']);
});

test('a failed plan is not a finding for longer than a day', () => {
  const pool = createPool(clusterWith(12));
  pool.interfere = () => 'failed';
  const policies = { vol1: { ...autoPolicy, cooldownSeconds: 1_000_000 } };
  activate(pool, { policies });
  activate(pool, { policies });
  const codes = (now: number) => {
    pool.now = now;
    return found(stateOf(pool, { policies }), now).map(([code]) => code);
  };
  expect(codes(morning + 86_400_000)).toContain('plan-failed');
  expect(codes(morning + 86_400_001)).not.toContain('plan-failed');
});

test('findings come gravest first, then by code and subject, with the remedy of the catalogue', () => {
  const state = buildState(clusterWith(12), {
    policies: off,
    silentMs: { gluster3: 20_000, gluster2: 30_000 },
  });
  const dropped = ['zebra', 'ape'].map((sender) => ({
    sender,
    reason: 'not-understood' as const,
    count: 1,
    problem: 'x',
  }));
  const { findings } = reconcile({ ...state, dropped }, morning);
  expect(findings.map(({ code, subject }) => `${code} ${subject}`)).toEqual([
    'server-silent gluster2',
    'server-silent gluster3',
    'messages-dropped ape',
    'messages-dropped zebra',
    'volume-low-on-space vol1',
  ]);
  expect(findings[0]?.remedy).toBe(
    writeRemedy(findingCatalogue['server-silent']).remedy.replace('SERVER', 'gluster2'),
  );
});

test.each([
  ['volume-full', 'films', undefined, 'Run: mortar volume grow films'],
  ['copies-together', 'films/2', 'films', 'mortar volume replace-brick films BRICK'],
  ['disk-replaced', 'gluster1', undefined, 'mortar volume replace-brick VOLUME BRICK'],
] as const)('the remedy of %s of %s (volume: %s) says: %s', (code, subject, volume, command) => {
  expect(makeFinding(code, subject, 'x', { VOLUME: volume }).remedy).toContain(command);
});

test.each<[Finding['severity'][], string]>([
  [[], 'ok'],
  [['info'], 'ok'],
  [['info', 'warning'], 'warning'],
  [['warning', 'critical', 'info'], 'critical'],
])('findings of %j are health %s', (severities, health) => {
  const finding = { code: 'brick-down' as const, subject: 'x', sentence: 'x', cause: 'x', remedy: 'x' };
  expect(healthOf(severities.map((severity) => ({ ...finding, severity })))).toBe(health);
});

test.each([
  ['proposed', / Run: mortar plan approve PLAN$/],
  ['running', /^No action required, unless the plan fails\. To see its progress: mortar plan show PLAN\.$/],
  ['paused', / Run: mortar plan resume PLAN$/],
] as const)('the remedy of a volume with a plan that is %s follows from that', (status, remedy) => {
  const crossedSince = new Map([['vol1' as VolumeName, 0]]);
  const state = buildState(clusterWith(12), { policies: { vol1: {} }, rest: { crossedSince } });
  const [record] = reconcile(state, morning).plans;
  const id = record?.plan.id as PlanId;
  const plans = new Map([[id, { ...(record as PlanRecord), status }]]);
  const { findings } = reconcile({ ...state, plans }, morning);
  const low = findings.find(({ code }) => code === 'volume-low-on-space');
  expect(low?.remedy.replaceAll(id, 'PLAN')).toMatch(remedy);
});

test('a server that lacks a volume is told to copy it', () => {
  const [finding] = reconcile(buildState(clusterWith(), { change: emptied }), morning).findings;
  expect(finding?.code).toBe('volume-diverged');
  expect(finding?.remedy).toMatch(/Let gluster3 copy .* Run: mortar repair volume-diverged vol1$/);
});

test('a server without peers is given one by the name that the others have for it', () => {
  const change = (report: Report): Report => {
    const value = seenValue(report.sections.gluster);
    const byAddress = value.peers.map((peer) => ({
      ...peer,
      hostNames: peer.hostNames.map((name) => name.replace('gluster', '10.0.0.')),
    }));
    const peers = report.server === 'gluster3' ? [] : byAddress;
    return { ...report, sections: { ...report.sections, gluster: seen({ ...value, peers }) } };
  };
  const [finding] = reconcile(buildState(clusterWith(), { change }), morning).findings;
  expect(finding).toMatchObject({ code: 'peer-identity-changed', subject: 'gluster3' });
  expect(finding?.remedy).toContain(' 00000000-0000-4000-8000-000000000001 10.0.0.1 >');
});

test('a get-state that fails for another reason than a replaced brick is not to be ended by a rebalance', () => {
  const state = withChange('gluster2', ({ gluster }) => ({
    gluster: seen({ ...seenValue(gluster), stateProblem: 'ENOSPC: no space left on device' }),
  }));
  const [finding] = reconcile(state, morning).findings;
  expect(finding).toMatchObject({ code: 'get-state-fails', subject: 'gluster2' });
  expect(`${finding?.cause} ${finding?.remedy}`).not.toMatch(/replaced|rebalance VOLUME/);
});

test('what an agent has dropped is told in its name', () => {
  const orders = { sender: 'orders', reason: 'limit' as const, count: 12, problem: '8 are under way' };
  const state = buildState(clusterWith(), { policies: off });
  const [gluster1] = state.servers.values();
  const servers = new Map(state.servers).set(gluster1!.name, {
    ...gluster1!,
    report: { ...gluster1!.report, dropped: [orders] },
  });
  expect(reconcile({ ...state, servers }, morning).findings).toMatchObject([
    {
      code: 'limit-hit',
      subject: 'gluster1: orders',
      sentence: '12 messages from orders were dropped by the agent on gluster1; the last: 8 are under way',
    },
  ]);
});
