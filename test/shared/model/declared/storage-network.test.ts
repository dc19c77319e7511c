// A declared storage network, and what follows it.
import { expect, test } from 'vitest';
import { asDeclared } from '../../../../coordinator/core/cluster/declared-options.ts';
import { contentFor } from '../../../../coordinator/core/configuration/compile-bundles.ts';
import { mountableVolumes } from '../../../../coordinator/core/configuration/compile-mounts.ts';
import { undeclaredAddresses } from '../../../../coordinator/core/configuration/undeclared-addresses.ts';
import { findShutOut } from '../../../../coordinator/core/declared/shut-out.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { makeRoster } from '../../../../coordinator/core/pool/mesh/make-roster.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { readClusterFile } from '../../../../shared/runtime/cluster-toml.ts';
import { parseToml } from '../../../../shared/runtime/config-file.ts';
import { alikeServers, buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { stateInLayout } from '../../../support/clusters/network-layouts.ts';
import { gluster } from '../../../support/reports/section-changes.ts';

const file = `
servers = [
  { name = "gluster1", address = "10.0.0.1", storage_address = "192.168.7.1" },
  { name = "gluster2", address = "10.0.0.2", storage_address = "192.168.7.2", storage_name = "san2" },
]
clients = [{ name = "web", address = "10.0.0.9", storage_address = "192.168.7.9" }]
volumes = [{ name = "films", type = "replica 2", subvolumes = 1, allow = ["web"] }]
mounts = [{ volume = "films", on = ["gluster2"], at = "/mnt/films" }]
[firewall]
`;
const read = (text: string) => readClusterFile(parseToml('cluster.toml', text)).cluster;
const declared = read(file);
const unpooled = buildState(
  { servers: alikeServers(2, { b1: {} }), volumes: {}, pools: [] },
  declaring(declared),
);

test('is probed, and the pool is formed in it', () => {
  const { servers } = makeRoster(viewCluster(unpooled, morning), 1, declared);
  expect(servers.map(({ hosts }) => hosts)).toEqual([['192.168.7.1'], ['san2']]);
  expect(previewRequest(unpooled, { kind: 'form-pool' }, morning)).toMatchObject({
    decision: { sentence: expect.stringContaining('the name san2 does not resolve as it is declared yet') },
    plan: {
      steps: [{}, {}, { name: 'san2', member: 'gluster2' }, { name: '192.168.7.1', member: 'gluster1' }],
    },
  });
});

test('names the bricks of a new volume', () => {
  const preview = previewRequest(unpooled, { kind: 'create-volume', volume: 'films' as VolumeName }, morning);
  const steps = 'notFound' in preview ? [] : preview.plan?.steps;
  expect(steps?.find(({ kind }) => kind === 'create-volume')).toMatchObject({
    bricks: [
      { host: '192.168.7.1', server: 'gluster1' },
      { host: 'san2', server: 'gluster2' },
    ],
  });
});

test('is in the hosts block, the firewall and auth.allow', () => {
  const { hosts, firewall } = contentFor(declared, 'gluster1').content;
  expect(hosts.map(({ address, names }) => `${address} ${names}`)).toEqual([
    '10.0.0.1 gluster1',
    '10.0.0.2 gluster2',
    '192.168.7.2 san2',
    '10.0.0.9 web',
  ]);
  const addresses = '10.0.0.1,10.0.0.2,10.0.0.9,192.168.7.1,192.168.7.2,192.168.7.9';
  expect(firewall?.allow.join()).toBe(addresses);
  expect(asDeclared(declared, 'films').options['auth.allow']).toBe(
    `${addresses.replace('192', '127.0.0.1,192')},gluster1,gluster2,san2`,
  );
});

test.each([
  ['storage names', ['san2', 'san1']],
  ['storage addresses', ['192.168.7.2', '192.168.7.1']],
  ['own names', ['10.0.0.2', 'gluster1']],
] as const)('with %s, a server mounts from itself, but not over the loopback', (layout, servers) => {
  const volumes = mountableVolumes(viewCluster(stateInLayout(layout, { count: 2 }), morning));
  expect(contentFor(declared, 'gluster2', volumes).content.mounts).toMatchObject([{ servers }]);
});

test.each([
  ['192.168.7.2', '10.0.0.1', 'servers[1].storage_address: the address 10.0.0.1 is that of gluster1 already'],
  ['192.168.7.2', '127.0.1.1', 'servers[1].storage_address: 127.0.1.1 is the loopback'],
  ['san2', 'web', 'servers[1].storage_name: the name web is that of clients[0] already'],
])('%s cannot become %s', (right, wrong, error) => {
  expect(() => read(file.replace(right, wrong))).toThrow(error);
});

test('must have addresses that the servers have', () => {
  const wrong = undeclaredAddresses(declared, viewCluster(stateInLayout('own names'), morning));
  expect(wrong.map(({ pointer }) => pointer)).toEqual([
    '/servers/0/storage_address',
    '/servers/1/storage_address',
  ]);
});

test('must be declared before the firewall is', () => {
  const cluster = viewCluster(stateInLayout('storage names', { count: 2 }), morning);
  const { servers } = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' });
  expect(findShutOut(null, { ...declared, servers }, cluster).problems).toEqual(
    [0, 1].map((at) => ({
      pointer: `/servers/${at}`,
      sentence: expect.stringContaining('declare it as storage_address'),
    })),
  );
  expect(findShutOut(null, declared, cluster).problems).toEqual([]);
});

test('needs names for IPv6 on GlusterFS 11', () => {
  const { rest = {} } = declaring(read(file.replaceAll('192.168.7.', 'fd00::')));
  const change = onServer(
    'gluster1',
    gluster(() => ({ version: '11.1' })),
  );
  const state = buildState({ servers: alikeServers(2, { b1: {} }), volumes: {} }, { rest, change });
  expect(
    previewRequest(state, { kind: 'create-volume', volume: 'films' as VolumeName }, morning),
  ).toMatchObject({
    decision: { kind: 'blocked', sentence: expect.stringContaining('set storage_name for gluster1') },
  });
});
