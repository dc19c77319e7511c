// What is unknown closes a gate: each observation that a gate needs is taken away, from every server and from one, and the gate
// says what is missing and what to do about it.
import { describe, expect, test } from 'vitest';
import type { Cluster, ClusterVolume } from '../../../../coordinator/core/cluster/cluster.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { detachPeerRule } from '../../../../coordinator/core/execution/rules/detach-peer-rule.ts';
import { closedOf, type Gates, gateTable } from '../../../../coordinator/core/gates/gate-table.ts';
import type { ObservationName } from '../../../../coordinator/core/gates/observations.ts';
import { creationGates, poolGates } from '../../../../coordinator/core/gates/pool-gates.ts';
import { closedRebalanceGates } from '../../../../coordinator/core/gates/rebalance-gates.ts';
import { closedReplacementGates } from '../../../../coordinator/core/gates/replacement-gates.ts';
import { closedShrinkGates } from '../../../../coordinator/core/gates/shrink-gates.ts';
import {
  closedGates,
  closedLayoutGates,
  type GateQuestion,
  layoutGates,
  questionOf,
  volumeGates,
} from '../../../../coordinator/core/gates/volume-gates.ts';
import { findBrick } from '../../../../coordinator/core/redundancy/brick-in-set.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { AbsolutePath, ServerName } from '../../../../shared/model/names.ts';
import type { NewBrick } from '../../../../shared/model/plan/brick-name.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import type { VolumeKind } from '../../../../shared/model/volume/volume.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { meshViews } from '../../../support/reports/mesh-views.ts';
import { bricks, failed, names } from '../../../support/reports/section-changes.ts';

const spec = {
  servers: alikeServers(3, { b1: {}, b2: {} }),
  volumes: {
    vol1: {
      ...{ kind: 'replicate' as const, members: 3, options: { 'cluster.lookup-optimize': 'off' } },
      bricks: [1, 2].flatMap((set) => [1, 2, 3].map((server) => `gluster${server}:b${set}/vol1`)),
    },
  },
};

type Sections = Report['sections'];

/** How each observation is taken from a server, and what is said then. */
const removals: Record<
  ObservationName,
  { change?: (sections: Sections) => Partial<Sections>; says: RegExp }
> = {
  gluster: {
    change: () => ({ gluster: failed }),
    says: /^(glusterd on \S.* does not respond|no member of the pool is known)$/,
  },
  filesystems: {
    change: () => ({ filesystems: failed }),
    says: /^no data about the filesystems of .* \(to see why: mortar servers gluster\d\)$/,
  },
  store: {
    change: ({ filesystems }) => ({
      filesystems: {
        ...filesystems,
        value: seenValue(filesystems).map((each) =>
          each.mountPoint === '/'
            ? { mountPoint: each.mountPoint, device: '', type: 'ext4', error: 'silent' }
            : each,
        ),
      } as never,
    }),
    says: /^the disk of \/var\/lib\/glusterd does not respond on .*: glusterd may be unable to save changes there$/,
  },
  bricks: {
    change: () => ({ bricks: failed }),
    says: /^no data about the bricks on .* \(to see why: mortar servers gluster\d\)$/,
  },
  ports: {
    change: () => ({ ports: failed }),
    says: /^no data about the open ports of .* \(to see why: mortar servers gluster\d\)$/,
  },
  poolPorts: {
    change: () => ({ ports: failed }),
    says: /^no data about the open ports of .* \(to see why: mortar servers gluster\d\)$/,
  },
  addresses: {
    change: () => ({ addresses: failed }),
    says: /^no data about the addresses of .* \(to see why: mortar servers gluster\d\)$/,
  },
  targetPorts: {
    change: () => ({ ports: failed }),
    says: /^no data about the open ports of .* \(to see why: mortar servers gluster\d\)$/,
  },
  slots: {
    change: () => ({ slots: failed }),
    says: /^no data about the slots of .* \(to see why: mortar servers gluster\d\)$/,
  },
  names: {
    change: () => ({ names: failed }),
    says: /^no data about the name resolution of .* \(to see why: mortar servers gluster\d\)$/,
  },
  reach: {
    says: / ha(s|ve) not sent probe results yet; if this persists, run "mortar-agent doctor"/,
  },
};

/** The state in which `servers` lack the observation. */
function without(observation: ObservationName, servers: readonly string[], pool: ClusterSpec = spec): State {
  const { change } = removals[observation];
  const state = buildState(pool, {
    change: (report) =>
      change === undefined || !servers.includes(report.server)
        ? report
        : { ...report, sections: { ...report.sections, ...change(report.sections) } },
  });
  if (observation !== 'reach') return state;
  return { ...state, views: new Map([...state.views].filter(([name]) => !servers.includes(name))) };
}

const healthy = viewCluster(buildState(spec), morning);
const allServers = ['gluster1', 'gluster2', 'gluster3'];
const adding = allServers.map((host) => ({ host, path: '/bricks/b2/vol1-3' }) as NewBrick);

/** With all glusterds offline no server reports the volume, which stays as it was. */
function questionIn(cluster: Cluster): GateQuestion {
  const volume = (cluster.volumes[0] ?? healthy.volumes[0]) as ClusterVolume;
  return questionOf({ cluster, volume, running: [], adding });
}

const gates = { pool: poolGates, creation: creationGates, volume: volumeGates, layout: layoutGates } as const;
const kinds = ['pool', 'creation', 'volume', 'layout'] as const;
const needs = kinds.flatMap((kind) =>
  Object.entries<readonly ObservationName[]>(gateTable[kind]).flatMap(([gate, observations]) =>
    observations.map((observation) => ({ kind, gate, observation })),
  ),
);

test('with every observation there, all gates of a healthy volume are open', () => {
  for (const kind of kinds) {
    const table = gates[kind] as Gates<string, GateQuestion>;
    expect(closedOf(gateTable[kind], table, questionIn(healthy))).toEqual([]);
  }
});

describe.each(needs)('the gate $gate is closed without $observation', ({ kind, gate, observation }) => {
  test.each([
    ['from every server', allServers],
    ['from one', ['gluster2']],
  ])('%s', (_, servers) => {
    const cluster = viewCluster(without(observation, servers), morning);
    const table = gates[kind] as Gates<string, GateQuestion>;
    const [sentence] = closedOf(gateTable[kind], table, questionIn(cluster), [gate]);
    expect(sentence).toMatch(removals[observation].says);
    if (servers.length === 1) expect(sentence).toContain('gluster2');
  });
});

test.each(
  Object.keys(removals).filter((name) => name !== 'slots' && name !== 'addresses') as ObservationName[],
)('neither a replacement nor a removal goes on without %s from one server', (observation) => {
  const cluster = viewCluster(without(observation, ['gluster2']), morning);
  const volume = cluster.volumes[0] as ClusterVolume;
  const brick = { host: 'gluster1' as ServerName, path: '/bricks/b1/vol1' as AbsolutePath };
  const found = findBrick(volume, brick);
  if (found === undefined) throw new Error('no such brick');
  const input = { cluster, volume, running: [] };
  for (const sentences of [closedReplacementGates(input, found), closedShrinkGates(input, [brick])])
    expect(sentences).toContainEqual(expect.stringMatching(removals[observation].says));
});

test('the layout does not change without the addresses of one server', () => {
  const input = questionIn(viewCluster(without('addresses', ['gluster2']), morning));
  expect(closedLayoutGates(input)).toEqual([expect.stringMatching(removals.addresses.says)]);
});

test('they are not needed if the check of clients is off', () => {
  const volumes = { vol1: { ...spec.volumes.vol1, options: { 'user.mortar-check-clients': 'off' } } };
  const state = without('addresses', ['gluster2'], { ...spec, volumes });
  expect(closedLayoutGates(questionIn(viewCluster(state, morning)))).toEqual([]);
});

test.each(gateTable.rebalance['space-known'])(
  'no files are moved to other subvolumes without %s from one server',
  (observation) => {
    const cluster = viewCluster(without(observation, ['gluster2']), morning);
    const input = { cluster, volume: cluster.volumes[0] as ClusterVolume, running: [] };
    expect(closedRebalanceGates(input)).toContainEqual(expect.stringMatching(removals[observation].says));
  },
);

test.each(['gluster', 'names', 'reach', 'store'] as const)(
  'no server leaves the pool without %s from another one',
  (observation) => {
    const gone = { ...spec, volumes: {} };
    const cluster = viewCluster(without(observation, ['gluster2'], gone), morning);
    const leaving = present(healthy.servers.find(({ name }) => name === 'gluster3')?.gluster, 'a glusterd');
    const step = {
      ...{ kind: 'detach-peer' as const, server: 'gluster1' as ServerName },
      ...{ peer: leaving.uuid, name: 'gluster3' as ServerName },
    };
    expect(detachPeerRule.whyNotYet(step, cluster)).toMatch(removals[observation].says);
  },
);

/** What closes a gate of a volume on three servers where one thing is unknown on gluster2. */
function closedWith(
  change: (sections: Sections) => Partial<Sections>,
  kind: VolumeKind = 'replicate',
): string[] {
  const volumes = { vol1: { ...spec.volumes.vol1, kind, redundancy: kind === 'disperse' ? 1 : 0 } };
  const state = buildState({ ...spec, volumes }, { change: onServer('gluster2', change) });
  const cluster = viewCluster(state, morning);
  return closedGates({ cluster, volume: cluster.volumes[0] as ClusterVolume, running: [] });
}

test('a brick whose mark could not be read closes a gate', () => {
  expect(closedWith(bricks({ hasVolumeId: null }))).toEqual([
    'getfattr could not read the volume ID of the directory at gluster2:/bricks/b1/vol1 and gluster2:/bricks/b2/vol1',
  ]);
});

test('marks of a dispersed set of which it is not known yet whether they stay close a gate', () => {
  expect(closedWith(bricks({ pendingHeals: 3, lingeringHeals: null }), 'disperse')).toEqual([
    'gluster2:/bricks/b1/vol1 and gluster2:/bricks/b2/vol1 may have pending heals; Mortar knows for certain within two minutes',
  ]);
});

test('a name that one resolver does not tell closes a gate', () => {
  const silent = names((each) => (each.name === 'gluster3' ? { addresses: [], error: 'EAI_AGAIN' } : {}));
  expect(closedWith(silent)).toContain('gluster2 has not resolved gluster3: check /etc/hosts and DNS there');
});

test('a way that no probe has tried yet closes a gate', () => {
  const views = meshViews(allServers, (from, to) => (from === 'gluster1' && to === 'gluster2' ? null : {}));
  const cluster = viewCluster(buildState(spec, { rest: { views } }), morning);
  expect(closedGates({ cluster, volume: cluster.volumes[0] as ClusterVolume, running: [] })).toEqual([
    'gluster1 has not yet probed gluster2; if this persists, run "mortar-agent doctor" on gluster1',
  ]);
});
