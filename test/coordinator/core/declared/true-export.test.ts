// What the export says of declared things, and what is left of a declaration after a retirement.
import { expect, test } from 'vitest';
import { viewExport } from '../../../../coordinator/api/views/declaration-view.ts';
import { compareDeclarations } from '../../../../coordinator/core/declared/compare-declarations.ts';
import { withoutPolicies } from '../../../../coordinator/core/declared/declared-policies.ts';
import { withOwnSettings } from '../../../../coordinator/core/declared/own-settings.ts';
import { withoutServer } from '../../../../coordinator/core/declared/without-server.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { readClusterFile, writeClusterToml } from '../../../../shared/runtime/cluster-toml.ts';
import { parseToml } from '../../../../shared/runtime/config-file.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { declaring } from '../../../support/clusters/declaring.ts';

const servers = [1, 2, 3].map(
  (n) => `{ name = "gluster${n}", address = "10.0.0.${n}", aliases = ["g${n}"] }`,
);
const file = (text: string): DeclaredCluster =>
  readClusterFile(parseToml('cluster.toml', `servers = [${servers.join()}]\n${text}`)).cluster;
const vol1 = (settings: string) => `volumes = [{ name = "vol1", type = "Replica 3", ${settings} }]\n`;

function stateWith(declared: DeclaredCluster) {
  const bricks = ['b1', 'b2'].flatMap((slot) => [1, 2, 3].map((n) => `gluster${n}:${slot}/v`));
  const options = { 'performance.cache-size': '64MB' };
  const state = buildState(
    {
      servers: alikeServers(3, { b1: {}, b2: {} }),
      volumes: { vol1: { kind: 'replicate', members: 3, bricks, options } },
    },
    declaring(declared),
  );
  return { state, cluster: viewCluster(state, morning) };
}

const cache = (value: string) => `options = { "performance.cache-size" = "${value}" }`;

test.each<[string, string, string, boolean]>([
  [
    'gained subvolumes and further options',
    vol1('subvolumes = 1'),
    `subvolumes = 2, ${cache('64MB')}`,
    false,
  ],
  ['a size that it has', vol1('size = "1GiB"'), `size = "1GiB", subvolumes = 2, ${cache('64MB')}`, false],
  [
    'nothing that it lacks',
    vol1('size = "9TiB", subvolumes = 3, stopped = true'),
    `subvolumes = 2, ${cache('64MB')}`,
    true,
  ],
  [
    'a value that Mortar restores',
    vol1(`subvolumes = 2, ${cache('1GB')}`),
    `subvolumes = 2, ${cache('1GB')}`,
    false,
  ],
  [
    'a manual change that stays',
    `${vol1(`subvolumes = 2, ${cache('1GB')}`)}configuration = { drift = "report" }`,
    `subvolumes = 2, ${cache('64MB')}`,
    true,
  ],
])('a declared volume is exported with %s', (_, text, settings, isChange) => {
  const current = stateWith(file(text));
  const { cluster } = viewExport(current);
  expect(cluster.volumes).toEqual(file(vol1(settings)).volumes);
  const { declared } = withOwnSettings(current.state, current.cluster, cluster);
  expect(compareDeclarations(declared, cluster, current.cluster.volumes)).toHaveLength(Number(isChange));
});

test.each([
  [
    'subvolumes = 1',
    'subvolumes 2 becomes 1, but it keeps its bricks (to remove some: mortar volume shrink vol1)',
  ],
  ['subvolumes = 2, tags = ["ssd"]', 'tags none becomes ssd, but its bricks stay where they are'],
])('%s says that no brick changes', (settings, sentence) => {
  const before = file(vol1('subvolumes = 2'));
  expect(compareDeclarations(before, file(vol1(settings)), stateWith(before).cluster.volumes)).toMatchObject([
    { sentence: `the volume vol1: ${sentence}` },
  ]);
});

test('default values are left out of the file', () => {
  const { state, cluster } = stateWith(
    file(`${vol1('subvolumes = 2')}firewall = {}\ns3 = { gateway = "gluster1" }`),
  );
  const policies = new Map([['vol1' as VolumeName, { ...defaultPolicy, holdSeconds: 12, forecast: null }]]);
  const exported = viewExport({ state: { ...state, policies }, cluster }).cluster;
  const text = writeClusterToml(exported, []);
  expect(text).toContain('[volumes.policy]\nforecast = "none"\nholdSeconds = 12\nothers = "default"\n\n');
  expect(text).toMatch(/\n\[firewall\]\s+\[s3\]\ngateway = "gluster1"\n$/);
  const read = readClusterFile(parseToml('cluster.toml', text)).cluster;
  expect(withoutPolicies(read)).toEqual(withoutPolicies(exported));
});

const gluster3 = 'gluster3' as ServerName;

test('a retired server leaves every list', () => {
  const lists = (others: string, alias: string, mount: string) =>
    file(`${vol1(`subvolumes = 2, allow = ["10.9.0.1"${alias}]`)}
      mounts = [{ volume = "vol1", at = "/mnt/a", on = ["gluster1"${others}] }${mount}]
      firewall = { nats_on = ["gluster1"${others}] }
      nfs = { gateways = ["gluster1"${others}] }`);
  const before = lists(', "gluster3"', ', "g3"', ', { volume = "vol1", at = "/mnt/b", on = ["gluster3"] }');
  expect(withoutServer(before, gluster3)).toEqual({
    ...lists('', '', ''),
    servers: before.servers.slice(0, 2),
  });
});

test.each([
  's3 = { gateway = "gluster3" }',
  'nfs = { gateways = ["gluster3"] }',
  'nfs = { gateways = ["gluster1", "gluster3"], address = "10.0.0.100/24" }',
])('a retired server stays declared for %s', (text) => {
  expect(withoutServer(file(text), gluster3)).toEqual(file(text));
});

test('the first declaration of a volume with fewer subvolumes says that it keeps them', () => {
  const { volumes } = stateWith(file(vol1('subvolumes = 2'))).cluster;
  expect(compareDeclarations(null, file(vol1('subvolumes = 1')), volumes).at(-1)?.sentence).toMatch(
    /is declared, but it keeps its bricks/,
  );
});
