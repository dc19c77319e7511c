// Faults of several servers at once. Each case lists the findings without a cause, which are the alarms that an operator gets.

import { expect, test } from 'vitest';
import { beginMaintenance } from '../../../../coordinator/core/maintenance/follow-maintenance.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
} from '../../../support/clusters/cluster-builder.ts';
import { type ChangeReading, meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import { sampleMount } from '../../../support/reports/sample-mount.ts';
import { all, bricks, type Change, films, quorumRatio, rejected, sees, traced } from './cause-states.ts';
import { seen } from './finding-cases.ts';

type Numbers = readonly number[];
const nameOf = (n: number) => `gluster${n}`;
const isAmong = (name: string, numbers: Numbers) => numbers.map(nameOf).includes(name);

const servers = alikeServers(6, { b1: { freePercent: 50 } });
const volumes = { films: { ...films.films!, options: { 'cluster.server-quorum-type': 'server' } } };

const miss = (observers: Numbers, peers: Numbers, state = 'Peer in Cluster'): Change =>
  all(
    ...observers.flatMap((one) =>
      peers.map((peer) => sees(nameOf(one), nameOf(peer), state, state === rejected)),
    ),
  );
const apart = (some: Numbers, others: Numbers, state?: string): Change =>
  all(miss(some, others, state), miss(others, some, state));
const stopped = all(...[1, 2, 3].map((n) => bricks(nameOf(n), { isUp: false })));
const split =
  (side: Numbers): ChangeReading =>
  (from, to) =>
    isAmong(from, side) === isAmong(to, side) ? {} : unreachable();

interface Fault extends Partial<ClusterSpec> {
  readonly change: Change;
  readonly reading?: ChangeReading;
}

function stateOf({ change, reading, ...cluster }: Fault) {
  const views = meshViews(Object.keys(servers), reading);
  return buildState({ servers, volumes, ...cluster }, { change, rest: { views } });
}

const halfStopped: Fault = {
  withoutGlusterd: [4, 5, 6].map(nameOf),
  change: all(miss([1, 2, 3], [4, 5, 6]), stopped),
};
const glusterdsDown = [4, 5, 6].map((n) => `glusterd-down gluster${n}`);

test.each<[string, Fault, string[]]>([
  [
    'two servers are cut off',
    { change: apart([5, 6], [1, 2, 3, 4]), reading: split([5, 6]) },
    ['network-split gluster5'],
  ],
  [
    'both halves lose the server quorum',
    { change: all(apart([1, 3, 5], [2, 4, 6]), stopped), reading: split([2, 4, 6]) },
    ['network-split gluster2'],
  ],
  [
    'a split does not explain a lost connection within one side',
    { change: all(apart([5, 6], [1, 2, 3, 4]), miss([2], [1])), reading: split([5, 6]) },
    ['network-split gluster5', 'peer-disconnected gluster1'],
  ],
  [
    'two firewalls drop outgoing traffic',
    {
      change: miss([5, 6], [1, 2, 3, 4]),
      reading: (from, to) => (from !== to && isAmong(from, [5, 6]) ? unreachable(2) : {}),
    },
    ['path-blocked gluster5', 'path-blocked gluster6'],
  ],
  [
    'a name leads to another machine on two servers',
    {
      change: miss([5, 6], [1]),
      reading: (from, to) => (to === 'gluster1' && isAmong(from, [5, 6]) ? { address: '10.9.9.9' } : {}),
    },
    ['name-disagrees gluster1'],
  ],
  [
    'two servers are rejected, and the others must keep their configuration',
    { change: apart([5, 6], [1, 2, 3, 4], rejected) },
    ['peer-disconnected gluster5', 'peer-disconnected gluster6'],
  ],
  [
    'equal sides reject each other, and only one must give up its configuration',
    { change: apart([1, 3, 5], [2, 4, 6], rejected) },
    [1, 3, 5].map((n) => `peer-disconnected gluster${n}`),
  ],
  [
    'a wrong name on one server does not explain what the others see',
    {
      change: miss([2, 3], [1]),
      reading: (from, to) => (to === 'gluster1' && from === 'gluster6' ? { address: '10.9.9.9' } : {}),
    },
    ['peer-disconnected gluster1', 'name-disagrees gluster1'],
  ],
  ['stopped glusterds take the server quorum', halfStopped, glusterdsDown],
  [
    'a volume without server quorum does not depend on them',
    { ...halfStopped, volumes: films },
    [...[1, 2, 3].map((n) => `brick-down gluster${n}:/bricks/b1/films`), ...glusterdsDown],
  ],
  [
    'a brick ends while the server quorum holds',
    {
      withoutGlusterd: ['gluster6'],
      change: all(miss([1, 2, 3, 4, 5], [6]), bricks('gluster1', { isUp: false })),
    },
    ['brick-down gluster1:/bricks/b1/films', 'glusterd-down gluster6'],
  ],
  [
    'a mount hangs behind a firewall',
    {
      change: onServer('gluster6', () => ({
        mounts: seen([sampleMount({ volume: 'films' as VolumeName, answer: 'silent' })]),
      })),
      reading: (from, to) => (from === 'gluster6' && to === 'gluster1' ? unreachable(2) : {}),
    },
    ['path-blocked gluster1'],
  ],
])('%s', (_, fault, alarms) => {
  expect([...new Set(traced(stateOf(fault)).filter((line) => !line.includes(' <- ')))]).toEqual(alarms);
});

test('each of two closed firewalls explains its own server', () => {
  const reading: ChangeReading = (from, to) => (from !== to && isAmong(to, [5, 6]) ? unreachable() : {});
  expect(traced(stateOf({ change: all(miss([1, 2, 3, 4], [5, 6]), apart([5], [6])), reading }))).toEqual([
    'path-blocked gluster5',
    'path-blocked gluster6',
    'peer-disconnected gluster5 <- path-blocked gluster5',
    'peer-disconnected gluster6 <- path-blocked gluster6',
  ]);
});

test('a brick without server quorum gets no advice to start it, which GlusterFS would refuse', () => {
  const { findings } = reconcile(stateOf(halfStopped), morning);
  expect(findings.find(({ code }) => code === 'brick-down')).toMatchObject({
    sentence: expect.stringMatching(/is down: gluster1 sees 3 of 6 servers, and the server quorum needs 4$/),
    remedy: expect.stringMatching(/^Reconnect the servers/),
  });
});

test('a maintenance does not mute the brick of another server that has lost its quorum', () => {
  const change = all(miss([1], [6]), quorumRatio(100, ['gluster1']), bricks('gluster1', { isUp: false }));
  const state = stateOf({ withoutGlusterd: ['gluster6'], change });
  const request = { limitMs: 60_000, reason: null, by: 'root', total: 1 };
  const maintenance = beginMaintenance(['gluster6' as ServerName], request, morning);
  const { findings } = reconcile({ ...state, intent: { ...state.intent, maintenance } }, morning);
  expect(findings.filter(({ expected }) => expected === undefined)).toMatchObject([
    { code: 'brick-down', causedBy: [{ code: 'glusterd-down', subject: 'gluster6' }] },
  ]);
});
