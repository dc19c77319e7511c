// Shutdowns of gluster2 that would stop a volume although all of its bricks are up, and similar ones that would not.
import { describe, expect, test } from 'vitest';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { HostName } from '../../../../shared/model/names.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { type ChangeReading, meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import { ports } from '../../../support/reports/section-changes.ts';
import { all, bricks, type Change, quorumRatio, sees } from '../health/cause-states.ts';

const servers = alikeServers(4, { b1: {} });
const replicaOn = (...numbers: number[]): VolumeSpec => ({
  kind: 'replicate',
  members: numbers.length,
  bricks: numbers.map((n) => `gluster${n}:b1/films`),
});

function obstaclesIn(cluster: ClusterSpec, spec: StateSpec): readonly string[] {
  const state = buildState(cluster, spec);
  const view = viewCluster(state, morning);
  return foreseeOutage(state, view, view.servers[1]!).obstacles;
}

describe('blocked connections', () => {
  const port = 50_123;
  const closed = { closed: [{ port, result: 'timeout' as const }] };
  const cutOff =
    (name: string): ChangeReading =>
    (from, to) =>
      (from === name) === (to === name) ? {} : unreachable();
  const lost = (hosts: string, server: string) => [
    `clients would lose access to subvolume 1 of films: ${hosts} cannot reach ${server}:/bricks/b1/films`,
  ];

  function obstaclesWith(reading: ChangeReading, films = replicaOn(1, 2, 3), pool = servers) {
    const views = meshViews(Object.keys(pool), reading);
    return obstaclesIn(
      { servers: pool, volumes: { films } },
      { change: bricks('gluster3', { port }), rest: { views } },
    );
  }

  test.each<[string, ChangeReading, string[]]>([
    ['another server of the set is cut off', cutOff('gluster3'), lost('gluster1 and gluster4', 'gluster3')],
    [
      'the port of its brick is closed',
      (from, to) => (to === 'gluster3' && from !== to ? closed : {}),
      lost('gluster1 and gluster4', 'gluster3'),
    ],
    [
      'the port is closed for one host',
      (from, to) => (to === 'gluster3' && from === 'gluster4' ? closed : {}),
      lost('gluster4', 'gluster3'),
    ],
    ['the server itself is cut off', cutOff('gluster2'), []],
    ['a host has no access anyway', cutOff('gluster4'), []],
    [
      'probe results are missing',
      (from) => (from === 'gluster1' ? null : {}),
      [expect.stringMatching(/^gluster1 has not sent probe results yet/)],
    ],
  ])('%s', (_, reading, obstacles) => {
    expect(obstaclesWith(reading)).toEqual(obstacles);
  });

  test.each([
    ['a failed lookup', { result: 'no-name' as const, address: null }],
    ['a fault in another network', { host: '172.16.0.2' as HostName, address: '172.16.0.2' }],
  ])('a host still depends on the server after %s', (_, failure) => {
    const reading: ChangeReading = (from, to) => {
      if (to === 'gluster2' && from !== to) return { ...unreachable(), ...failure };
      return from === 'gluster4' && to === 'gluster3' ? unreachable() : {};
    };
    expect(obstaclesWith(reading)).toEqual(lost('gluster4', 'gluster3'));
  });

  test('a brick that is cut off does not count, even if no host reaches the server', () => {
    expect(obstaclesWith((from, to) => (from === to ? {} : unreachable()))).toEqual([
      expect.stringContaining('would go offline: 1 of 3 bricks'),
    ]);
  });

  test.each([
    [
      'gluster3 gluster1',
      [`${lost('gluster1 and gluster4', 'gluster3')}; gluster3 cannot reach gluster1:/bricks/b1/films`],
    ],
    ['gluster4 gluster3', lost('gluster1 and gluster4', 'gluster3')],
    ['gluster2 gluster3', lost('gluster1 and gluster4', 'gluster3')],
    ['none', []],
  ])('suspicions count after the first confirmed failure: %s', (confirmed, obstacles) => {
    const reading: ChangeReading = (from, to) => {
      if (`${from} ${to}` === confirmed) return unreachable();
      return (from === 'gluster3') === (to === 'gluster3') ? {} : { reach: 'suspect', result: 'timeout' };
    };
    expect(obstaclesWith(reading)).toEqual(obstacles);
  });

  test('a late probe does not count because another server is dead', () => {
    const reading: ChangeReading = (from, to) => {
      if (from === 'gluster4') return null;
      if (to === 'gluster4') return unreachable();
      return from === 'gluster1' && to === 'gluster3' ? { reach: 'suspect', result: 'timeout' } : {};
    };
    expect(obstaclesWith(reading)).toEqual([]);
  });

  test('enough bricks can still be reached', () => {
    expect(obstaclesWith(cutOff('gluster3'), replicaOn(1, 2, 3, 4))).toEqual([]);
  });

  test('the only other server cannot be reached', () => {
    const pair = alikeServers(2, { b1: {} });
    expect(obstaclesWith(cutOff('gluster1'), replicaOn(1, 2), pair)).toEqual(lost('gluster2', 'gluster1'));
  });
});

describe('bricks that are up but impaired', () => {
  const full = { b1: { freePercent: 0 } };
  const fails = (why: string) => [`writes to subvolume 1 of films could fail: ${why}`];
  const volumes = { films: replicaOn(1, 2, 3) };

  test.each<[string, Partial<ClusterSpec>, string[]]>([
    [
      'another brick is full',
      { servers: { ...servers, gluster3: full } },
      fails('gluster3:/bricks/b1/films is full'),
    ],
    ['its own brick is full', { servers: { ...servers, gluster2: full } }, []],
    ['all bricks are full', { servers: alikeServers(4, full) }, []],
    [
      'another glusterd does not respond',
      { withoutGlusterd: ['gluster3'] },
      fails('glusterd on gluster3 does not respond'),
    ],
    [
      'enough others remain',
      { withoutGlusterd: ['gluster3'], volumes: { films: replicaOn(1, 2, 3, 4) } },
      [],
    ],
  ])('%s', (_, cluster, obstacles) => {
    expect(obstaclesIn({ servers, volumes, ...cluster }, {})).toEqual(obstacles);
  });

  const hangsOn = (server: string) => ({
    change: onServer(
      server,
      ports(() => ({ isStalled: true })),
    ),
  });

  test('the process of another brick hangs', () => {
    expect(obstaclesIn({ servers, volumes }, hangsOn('gluster3'))[0]).toMatch(
      /would go offline: 1 of 3 bricks/,
    );
  });

  test('the process of its own brick hangs', () => {
    expect(obstaclesIn({ servers, volumes }, hangsOn('gluster2'))).toEqual([]);
    const change = all(hangsOn('gluster2').change, bricks('gluster2', { pendingHeals: 900 }));
    expect(obstaclesIn({ servers, volumes }, { change })).toEqual([
      expect.stringMatching(/pending heals on gluster2/),
    ]);
  });
});

describe('server quorum', () => {
  const films = { ...replicaOn(1, 3, 4), options: { 'cluster.server-quorum-type': 'server' } };
  const ratio = (percent: number) => quorumRatio(percent, ['gluster1', 'gluster3', 'gluster4']);
  const stops = (hosts: string, connected: number, needed: number) => [
    `GlusterFS would stop the bricks of films on ${hosts}: ${connected} of 4 servers would be connected, and the server quorum needs ${needed}`,
  ];
  const stopsAll = stops('gluster1, gluster3 and gluster4', 3, 4);

  test.each<[string, Partial<ClusterSpec>, Change, string[]]>([
    ['a majority remains', {}, all(), []],
    ['the ratio is met exactly', {}, ratio(75), []],
    ['the ratio is missed', {}, ratio(76), stopsAll],
    ['only its peers see its glusterd', { withoutGlusterd: ['gluster2'] }, ratio(76), stopsAll],
    [
      'an online peer is disconnected',
      {},
      sees('gluster1', 'gluster4', 'Peer in Cluster', false),
      stops('gluster1', 2, 3),
    ],
    ['only one agent reports the ratio', {}, quorumRatio(76, ['gluster2']), stopsAll],
    [
      'no other glusterd can be read',
      { withoutGlusterd: ['gluster1', 'gluster3', 'gluster4'] },
      all(),
      stops('gluster1, gluster3 and gluster4', 0, 3),
    ],
    ['the volume is stopped', { volumes: { films: { ...films, status: 'stopped' } } }, ratio(100), []],
    ['the volume is in another pool', { pools: [['gluster1', 'gluster3', 'gluster4']] }, ratio(100), []],
  ])('%s', (_, cluster, change, obstacles) => {
    expect(obstaclesIn({ servers, volumes: { films }, ...cluster }, { change })).toEqual(obstacles);
  });
});

test.each([
  ['gluster2', { hasCorruptFiles: true }, []],
  [
    'gluster3',
    { hasCorruptFiles: true },
    [/^access to subvolume 1 of films could fail: files on gluster3:\S+ are corrupt$/],
  ],
  ['gluster2', { isDiskHanging: true }, []],
  ['gluster3', { isDiskHanging: true }, [/would go offline/]],
])('a brick on %s with %j', (server, fault, expected) => {
  const obstacles = obstaclesIn(
    { servers, volumes: { films: replicaOn(1, 2, 3) } },
    { change: bricks(server, fault) },
  );
  expect(obstacles).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
});

test('different faults of a subvolume add up', () => {
  const six = alikeServers(6, { b1: {} });
  const films: VolumeSpec = { ...replicaOn(1, 2, 3, 4, 5, 6), kind: 'disperse', redundancy: 2 };
  const withFull = { servers: { ...six, gluster4: { b1: { freePercent: 0 } } }, volumes: { films } };
  const change = bricks('gluster3', { hasCorruptFiles: true });
  expect(obstaclesIn(withFull, {})).toEqual([]);
  expect(obstaclesIn({ ...withFull, servers: six }, { change })).toEqual([]);
  expect(obstaclesIn(withFull, { change })).toEqual([
    expect.stringMatching(/could fail: files on gluster3:\S+ are corrupt and gluster4:\S+ is full$/),
  ]);
});
