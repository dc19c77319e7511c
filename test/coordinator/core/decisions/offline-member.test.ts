// A volume fills up while a server of it is offline: the other bricks show it, and the volume still waits for that server.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { subvolumeKey } from '../../../../coordinator/core/cluster/subvolume-key.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  onServer,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../../support/clusters/history-of.ts';

const servers = ['gluster1', 'gluster2', 'gluster3'] as const;

/** One set with a brick on each server, with free slots. `others` are the free percentages of single servers. */
function cluster(
  freePercent: number,
  others: Partial<Record<(typeof servers)[number], number>> = {},
  kind: 'replicate' | 'disperse' = 'replicate',
): ClusterSpec {
  const disks = (free: number) => ({ b1: { freePercent: free }, b2: {} });
  return {
    servers: Object.fromEntries(servers.map((name) => [name, disks(others[name] ?? freePercent)])),
    volumes: {
      vol1: {
        ...{ kind, members: 3, ...(kind === 'disperse' ? { redundancy: 1 } : {}) },
        bricks: servers.map((name) => `${name}:b1/vol1`),
      },
    },
  };
}

function stateWithout(server: string, spec: ClusterSpec, more: StateSpec = {}): State {
  return buildState(spec, { policies: { vol1: autoPolicy }, silentMs: { [server]: hourMs }, ...more });
}

describe.each(servers)('while %s is offline', (server) => {
  const blocked = `, but cannot be changed now: no recent data from ${server}`;

  test.each<['replicate' | 'disperse', number, string]>([
    ['replicate', 12, 'volume-low-on-space'],
    ['replicate', 2, 'volume-full'],
    ['disperse', 12, 'volume-low-on-space'],
  ])('a %s volume with %d%% free is short of space, and waits', (kind, free, code) => {
    // It went offline when there was more space.
    const state = stateWithout(server, cluster(free, { [server]: 40 }, kind));
    const { decisions, findings, plans, orders } = reconcile(state, morning);
    expect(decisions).toMatchObject([
      { kind: 'blocked', sentence: `vol1 has ${free}.0% free in subvolume 1, below 20%${blocked}` },
    ]);
    const finding = findings.find((each) => each.code === code);
    expect(finding?.sentence).toMatch(`, and cannot be changed now: no recent data from ${server}`);
    expect(finding?.remedy).not.toContain('mortar volume grow');
    expect([plans, orders]).toEqual([[], []]);
  });

  test('the forecast is still due', () => {
    const state = stateWithout(server, cluster(30));
    const volume = viewCluster(state, morning).volumes[0]!;
    const samples = Array.from({ length: 120 }, (_, index) => ({
      at: morning - (119 - index) * hourMs,
      usedBytes: Math.round((70 - (119 - index) / 2) * GiB),
      sizeBytes: 100 * GiB,
    }));
    const histories = new Map([[subvolumeKey(volume.volume.id, volume.subvolumes[0]!), historyOf(samples)]]);
    const [decision] = reconcile({ ...state, histories }, morning).decisions;
    expect(decision?.kind).toBe('blocked');
    expect(decision?.sentence).toMatch(/^vol1 has 30\.0% free in subvolume 1, and will be full in /);
    expect(decision?.sentence).toContain(blocked);
  });

  test('a volume with enough space needs nothing', () => {
    const { decisions } = reconcile(stateWithout(server, cluster(50)), morning);
    expect(decisions).toMatchObject([{ kind: 'nothing-to-do' }]);
  });

  test('its last known use may be the highest, so more space on the others proves nothing', () => {
    const { decisions } = reconcile(stateWithout(server, cluster(50, { [server]: 10 })), morning);
    expect(decisions).toMatchObject([
      {
        kind: 'blocked',
        sentence: `${server} is offline, so the free space of subvolume 1 of vol1 is not up to date`,
      },
    ]);
  });

  test.each([2, 12, 50])('a crossing neither starts nor ends with %d%% free', (free) => {
    const state = stateWithout(server, cluster(free));
    const since = new Map([['vol1' as VolumeName, morning - hourMs]]);
    const untouched = reconcile(state, morning);
    expect([untouched.crossedSince, untouched.emergencySince]).toEqual([new Map(), new Map()]);
    const kept = reconcile({ ...state, crossedSince: since, emergencySince: since }, morning);
    expect([kept.crossedSince, kept.emergencySince]).toEqual([since, since]);
  });
});

test('a set of which no server is online has an unknown level', () => {
  const disks = { b1: { freePercent: 2 }, b2: {} };
  const bricks = ['gluster1:b1/vol1', 'gluster2:b1/vol1', 'gluster3:b1/vol1', 'gluster4:b1/vol1'];
  const state = buildState(
    { servers: alikeServers(4, disks), volumes: { vol1: { kind: 'replicate', members: 2, bricks } } },
    { silentMs: { gluster3: hourMs, gluster4: hourMs } },
  );
  expect(reconcile(state, morning).decisions).toMatchObject([
    {
      kind: 'blocked',
      sentence: 'gluster3 is offline, so the free space of subvolume 2 of vol1 is not up to date',
    },
  ]);
});

test('a quota that is nearly used up is found without one of the disks', () => {
  const { servers: disks, volumes } = cluster(50);
  const quota = { limitBytes: 50 * GiB, usedBytes: 49 * GiB };
  const vol1 = { ...volumes.vol1!, options: { 'features.quota': 'on' }, quota };
  const change = onServer('gluster2', ({ filesystems }) => ({
    filesystems: {
      ...{ kind: 'seen', seenAt: morning },
      value: seenValue(filesystems).filter(({ mountPoint }) => mountPoint !== '/bricks/b1'),
    },
  }));
  const state = buildState({ servers: disks, volumes: { vol1 } }, { change, policies: { vol1: autoPolicy } });
  const { decisions, findings } = reconcile(state, morning);
  expect(findings.map(({ code }) => code)).toContain('quota-full');
  expect(decisions[0]?.sentence).toMatch(
    /^vol1 has 2\.0% free of its quota of 50 GiB, below 20%: more bricks do not help/,
  );
});

test('nothing is ordered while a brick is on an offline server that its peers have detached', () => {
  const change: NonNullable<StateSpec['change']> = (report) =>
    ['gluster1', 'gluster2'].reduce(
      (changed, name) =>
        onServer(name, ({ gluster }) => {
          const value = seenValue(gluster);
          const peers = value.peers.filter(({ hostNames }) => !hostNames.some((host) => host === 'gluster3'));
          return { gluster: { kind: 'seen', seenAt: morning, value: { ...value, peers } } };
        })(changed),
      report,
    );
  const { decisions, plans, orders } = reconcile(stateWithout('gluster3', cluster(2), { change }), morning);
  expect(decisions).toMatchObject([{ kind: 'blocked' }]);
  expect([plans, orders]).toEqual([[], []]);
});
