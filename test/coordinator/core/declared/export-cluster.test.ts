// A declaration of what is there: only what all servers agree about, and a word about the rest.
import { expect, test } from 'vitest';
import { exportCluster } from '../../../../coordinator/core/declared/export-cluster.ts';
import { namesStillInUse } from '../../../../coordinator/core/declared/names-in-use.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { declarationProblems } from '../../../../shared/model/declared/declaration-problems.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { AbsolutePath, VolumeName } from '../../../../shared/model/names.ts';
import type { NameResolution } from '../../../../shared/model/report/network.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  buildState,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';

const spec = {
  servers: alikeServers(3, { b1: {} }),
  volumes: {
    vol1: {
      kind: 'replicate' as const,
      members: 3,
      bricks: ['gluster1:b1/v', 'gluster2:b1/v', 'gluster3:b1/v'],
      reserve: null,
    },
  },
};
const clusterWith = (change: (report: Report) => Report = (report) => report) =>
  viewCluster(buildState(spec, { change }), morning);
const resolving = (on: string, name: string, over: Partial<NameResolution>) =>
  onServer(on, ({ names }) => ({
    names: {
      kind: 'seen',
      seenAt: morning,
      value: seenValue(names).map((known) => (known.name === name ? { ...known, ...over } : known)),
    },
  }));

const offering = (cluster: DeclaredCluster): DeclaredCluster => ({
  ...cluster,
  servers: cluster.servers.map((server) => ({ ...server, slots: ['/bricks/b1' as AbsolutePath] })),
});
const all = {
  ...offering(declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2', gluster3: '10.0.0.3' })),
  volumes: [
    { name: 'vol1' as VolumeName, type: 'replica 3', subvolumes: 1, tags: [], allow: ['*'], options: {} },
  ],
};

test('every server has its name and the address that all resolve it to, and the file can be applied', () => {
  const { cluster, omissions } = exportCluster(null, clusterWith());
  expect(cluster).toEqual(all);
  expect(omissions).toEqual([]);
  expect(declarationProblems(cluster)).toEqual([]);
});

test('what each server tells of its peers is gone through once, as an answer must not hold up decisions', () => {
  const cluster = clusterWith();
  let reads = 0;
  const servers = cluster.servers.map((server) => {
    const { gluster } = server;
    if (gluster === null) return server;
    const { peers, ...rest } = gluster;
    const counting = {
      ...rest,
      get peers() {
        reads += 1;
        return peers;
      },
    };
    return { ...server, gluster: counting };
  });
  expect(exportCluster(null, { ...cluster, servers }).cluster).toEqual(all);
  expect(reads).toBe(servers.length);
});

test('a server that resolves its own name to the loopback does not stand in the way', () => {
  const change = resolving('gluster2', 'gluster2', { addresses: ['127.0.1.1'], isLoopback: true });
  expect(exportCluster(null, clusterWith(change)).cluster).toEqual(all);
});

test('a volume whose name is longer than a declaration takes is left out, and told', () => {
  const name = 'x'.repeat(64);
  const volumes = { ...spec.volumes, [name]: spec.volumes.vol1 };
  const { cluster, omissions } = exportCluster(null, viewCluster(buildState({ ...spec, volumes }), morning));
  expect(cluster).toEqual(all);
  expect(omissions).toEqual([
    `the volume ${name} is left out: a declaration takes names of up to 63 characters`,
  ]);
});

test('of a volume that is there only what a declaration takes is exported, and one of a type that it does not take is told', () => {
  const options = { 'user.note': 'two\nlines', 'auth.reject': ' ', 'user.team': 'films' };
  const old = { kind: 'disperse' as const, members: 3, redundancy: 0, bricks: ['gluster1:b1/o'] };
  const volumes = { vol1: { ...spec.volumes.vol1, options }, old };
  const { cluster, omissions } = exportCluster(null, viewCluster(buildState({ ...spec, volumes }), morning));
  expect(cluster.volumes.map(({ name, options }) => [name, options])).toEqual([
    ['vol1', { 'user.team': 'films' }],
  ]);
  expect(omissions).toEqual([expect.stringMatching(/^the volume old is left out: /)]);
  expect(declarationProblems(cluster)).toEqual([]);
});

test('a name that is another address on one server is left out, and told', () => {
  const { cluster, omissions } = exportCluster(
    null,
    clusterWith(resolving('gluster3', 'gluster2', { addresses: ['10.9.9.9'] })),
  );
  expect(cluster.servers.map(({ name }) => name)).toEqual(['gluster1', 'gluster3']);
  expect(omissions).toEqual([
    'gluster2 is left out: its name is 10.0.0.2 on gluster1, 10.0.0.2 on gluster2 and 10.9.9.9 on gluster3',
  ]);
});

test('a name with several addresses is left to a person', () => {
  const two = { addresses: ['10.0.0.2', 'fd00::2'] };
  const change = (report: Report) =>
    ['gluster1', 'gluster2', 'gluster3'].reduce((so, on) => resolving(on, 'gluster2', two)(so), report);
  expect(exportCluster(null, clusterWith(change)).omissions).toEqual([
    'gluster2 is left out: its name has several addresses: 10.0.0.2 and fd00::2',
  ]);
});

test('what was declared stays as it is, and servers beside it are added', () => {
  const declared = declare({ gluster1: '10.1.1.1 g1', 'client:web': '10.0.0.9' }, 'report');
  const { cluster } = exportCluster(declared, clusterWith());
  expect(cluster.servers).toEqual([declared.servers[0], all.servers[1], all.servers[2]]);
  expect(cluster.clients).toEqual(declared.clients);
  expect(cluster.configuration).toEqual({ drift: 'report' });
});

test('a name by which Gluster knows a peer or has made a brick cannot be taken out', () => {
  const cluster = clusterWith();
  const one = declare({ gluster1: '10.0.0.1', gluster3: '10.0.0.3' });
  expect(namesStillInUse(all, one, cluster)).toEqual([
    'gluster2 cannot be removed: the brick gluster2:/bricks/b1/v of vol1 was made with it; retire the server or replace its bricks first',
  ]);
  const aliased = declare({ gluster1: '10.0.0.1 old', gluster2: '10.0.0.2', gluster3: '10.0.0.3' });
  expect(namesStillInUse(aliased, all, cluster)).toEqual([]);
  expect(namesStillInUse(null, one, cluster)).toEqual([]);
  const silent = viewCluster(
    buildState(spec, { silentMs: { gluster1: 90_000, gluster2: 90_000, gluster3: 90_000 } }),
    morning,
  );
  expect(namesStillInUse(aliased, all, silent)).toEqual([
    'old cannot be removed: no server is online to check whether GlusterFS uses it',
  ]);
});
