// A retired server is refused from its detach on, but never an address that another host has.
import { expect, test } from 'vitest';
import { soundCondition } from '../../../../coordinator/core/cluster/own-condition.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { startPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { type BundleContent, hashOfContent } from '../../../../shared/model/configuration/bundle.ts';
import type { RetiredServer } from '../../../../shared/model/configuration/retired-server.ts';
import type { PeerUuid, ServerName } from '../../../../shared/model/names.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { uuidOf } from '../../../support/clusters/build-gluster.ts';
import { alikeServers, buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { activate, createPool, stateOf } from '../../../support/plans/simulated-pool.ts';
import { failed, gluster } from '../../../support/reports/section-changes.ts';

const three = { servers: alikeServers(3, { b1: {} }), volumes: {} };
const retired: RetiredServer = {
  server: 'gluster9' as ServerName,
  peer: '99999999-9999-4999-8999-999999999999' as PeerUuid,
  at: morning - 3_600_000,
  addresses: ['10.9.9.9', 'fd00::9'],
};
const seenAs = <T>(value: T) => ({ kind: 'seen', seenAt: morning, value }) as const;
const unconfigured = (report: Report): Report => ({
  ...report,
  sections: { ...report.sections, configuration: seenAs({ generation: 0, hash: null, parts: {} }) },
});

function after(change = (report: Report) => report, rest: Partial<State> = {}, entry = retired) {
  const intent = { ...defaultClusterIntent, retired: [entry] };
  const state = buildState(three, {
    change: (report) => change(unconfigured(report)),
    rest: { intent, ...rest },
  });
  const result = reconcile(state, morning);
  return { ...result, retired: (result.followed?.intent ?? intent).retired };
}

const atItsAddress = onServer('gluster3', () => ({ addresses: seenAs(['10.9.9.9']) }));
const applied = (content: BundleContent, state: 'applied' | 'refused' = 'applied') =>
  onServer('gluster3', () => ({
    configuration: seenAs({
      generation: 1,
      hash: hashOfContent(content),
      parts: { retired: { state, problem: null, difference: [], repaired: null } },
    }),
  }));

test('a server is listed once, with the step that detaches it, and without an address that all hosts have', () => {
  const pool = createPool(three);
  const change = (report: Report): Report => {
    const addresses = seenAs([`10.9.9.${report.server.at(-1)}`, '172.17.0.1', 'fe80::1']);
    return { ...report, sections: { ...report.sections, addresses } };
  };
  const request = { kind: 'retire', server: 'gluster3' as ServerName } as const;
  const found = previewRequest(stateOf(pool, { change }), request, pool.now);
  if ('notFound' in found || found.plan === null) throw new Error('no plan');
  const record = startPlan(proposePlan(found.plan), 'ann', pool.now);
  pool.memory = { ...pool.memory, plans: new Map([[found.plan.id, record]]) };
  // The simulated pool drops a detached server at once, but a coordinator keeps its last report.
  const known = stateOf(pool, { change }).servers;
  const lists = Array.from({ length: 5 }, () => {
    const servers = new Map([...known, ...stateOf(pool, { change }).servers]);
    return activate(pool, { rest: { servers } }).followed?.intent.retired ?? [];
  });
  expect(lists[0]).toEqual([]);
  expect(lists.flat()).toMatchObject([{ server: 'gluster3', peer: uuidOf(three, 'gluster3') }]);
  expect(lists.flat()[0]?.addresses).toContain('10.9.9.3');
  expect(lists.flat()[0]?.addresses.join()).not.toMatch(/172\.17|fe80/);
});

test('every host with an agent gets the list without a declaration, and a finding names it', () => {
  const { bundles, findings, followed } = after();
  expect(bundles.map(({ server, content }) => [server, content.retired])).toEqual(
    ['gluster1', 'gluster2', 'gluster3'].map((name) => [name, [retired]]),
  );
  expect(findings).toContainEqual(expect.objectContaining({ code: 'retired-blocked', subject: 'gluster9' }));
  expect(followed).toBeUndefined();
});

test('a host keeps the configuration of a declaration that is lost', () => {
  const { bundles } = after(applied({ drift: 'repair', hosts: [] }));
  expect(bundles.map(({ server }) => server)).toEqual(['gluster1', 'gluster2']);
});

test('the address of a new server is no longer refused', () => {
  expect(after(atItsAddress).retired).toEqual([{ ...retired, addresses: ['fd00::9'] }]);
});

test.each([{ host: 'fd00:0::9' }, { groupHosts: ['fd00::9'] }])(
  'nor is that of a coordinator: %o',
  (place) => {
    expect(after(undefined, { own: { ...soundCondition, ...place } }).retired?.[0]?.addresses).toEqual([
      '10.9.9.9',
    ]);
  },
);

const namesake = { ...retired, server: 'gluster3' as ServerName };
const listed: BundleContent = { drift: 'report', hosts: [], retired: [namesake] };
const unread = onServer('gluster3', () => ({ gluster: failed }));
test.each<[string, boolean, ((report: Report) => Report)[]]>([
  ['has another glusterd', false, []],
  [
    'has the old glusterd',
    true,
    [
      onServer(
        'gluster3',
        gluster(() => ({ uuid: retired.peer })),
      ),
    ],
  ],
  ['cannot read its glusterd', true, [unread]],
  ['has applied an earlier bundle', true, [unread, applied({ drift: 'report', hosts: [] })]],
  ['has failed to stop', true, [unread, applied(listed, 'refused')]],
  ['has applied the list', false, [unread, applied(listed)]],
])('a host with its name and address that %s is refused: %s', (_, isRefused, changes) => {
  const change = (report: Report) => changes.reduce((each, next) => next(each), atItsAddress(report));
  expect(after(change, {}, namesake).retired?.[0]?.addresses.includes('10.9.9.9')).toBe(isRefused);
});

test('a member of the pool is not stopped because a backup lists it', () => {
  const { retired: left, bundles } = after(undefined, {}, { ...namesake, peer: uuidOf(three, 'gluster3') });
  expect([left, bundles]).toEqual([[], []]);
});

test('one server that was put back to its old list of peers ends no refusal', () => {
  const oldList = gluster(({ peers }) => ({ peers: [...peers, { ...peers[0]!, uuid: retired.peer }] }));
  expect(after(onServer('gluster1', oldList)).retired).toEqual([retired]);
});
