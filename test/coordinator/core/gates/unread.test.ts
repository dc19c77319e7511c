// What one glusterd has and cannot be read there closes the gates that it touches, and no other one.
import { expect, test } from 'vitest';
import { closedGates } from '../../../../coordinator/core/gates/volume-gates.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Gluster, Unread } from '../../../../shared/model/report/gluster.ts';
import { alikeServers, buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { gluster } from '../../../support/reports/section-changes.ts';

const volume = (name: string) => ({
  kind: 'replicate' as const,
  members: 3,
  bricks: [1, 2, 3].map((server) => `gluster${server}:b1/${name}-1`),
});
const cluster = {
  servers: alikeServers(3, { b1: { freePercent: 50 } }),
  volumes: { vol1: volume('vol1'), vol2: volume('vol2') },
};

/** The closed gates of each volume where gluster2 says something else. */
function closedWith(change: (value: Gluster) => Partial<Gluster>): Record<string, string[]> {
  const seen = viewCluster(buildState(cluster, { change: onServer('gluster2', gluster(change)) }), morning);
  return Object.fromEntries(
    seen.volumes.map((each) => [each.volume.name, closedGates({ cluster: seen, volume: each, running: [] })]),
  );
}

const damaged = (entry: Partial<Unread>): Unread[] => [
  { kind: 'volume', name: null, id: null, problem: 'it is damaged', ...entry },
];

const closedVolume = [
  'gluster2 cannot read the volume vol1: it is damaged',
  'the configuration of vol1 could not be compared on all servers',
];

test.each<[string, (value: Gluster) => Partial<Gluster>, Record<string, string[]>]>([
  [
    'a volume that is known by its id',
    ({ volumes: [first, ...others] }) => ({ volumes: others, unread: damaged({ id: first?.id ?? null }) }),
    { vol1: closedVolume, vol2: [] },
  ],
  [
    'a volume that is known by its name',
    ({ volumes }) => ({ volumes: volumes.slice(1), unread: damaged({ name: 'vol1' }) }),
    { vol1: closedVolume, vol2: [] },
  ],
  [
    'a volume of which nothing is known',
    ({ volumes }) => ({ volumes: volumes.slice(1), unread: damaged({}) }),
    { vol1: closedVolume, vol2: [] },
  ],
  ['a volume that no server reads', () => ({ unread: damaged({ name: 'vol9' }) }), { vol1: [], vol2: [] }],
  [
    'a server that is being probed',
    () => ({ unread: damaged({ kind: 'peer', name: 'gluster9' }) }),
    {
      vol1: ['gluster2 cannot read the peer gluster9: it is damaged'],
      vol2: ['gluster2 cannot read the peer gluster9: it is damaged'],
    },
  ],
])('%s', (_, change, closed) => {
  expect(closedWith(change)).toEqual(closed);
});

test('a volume that the only server that is heard cannot read was not deleted', () => {
  const change = onServer(
    'gluster2',
    gluster(({ volumes }) => ({ volumes: volumes.slice(1), unread: damaged({ name: 'vol1' }) })),
  );
  const silentMs = { gluster1: 90_000, gluster3: 90_000 };
  const seen = viewCluster(buildState(cluster, { change, silentMs }), morning);
  expect(seen.volumes.map(({ volume: { name } }) => name)).toEqual(['vol1', 'vol2']);
});
