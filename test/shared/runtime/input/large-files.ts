// Large files for the tests and the bench of the reader: valid ones, and one past each limit in each format.
import { stringify as writeToml } from 'smol-toml';
import { stringify as writeYaml } from 'yaml';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { writePolicyTable } from '../../../../shared/model/policy/policy-table.ts';

export function times<T>(count: number, make: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => make(index));
}

export const writers: Readonly<Record<'TOML' | 'JSON' | 'YAML', (value: object) => string>> = {
  TOML: writeToml,
  JSON: (value) => JSON.stringify(value, null, 2),
  YAML: (value) => writeYaml(value, { aliasDuplicateObjects: false }),
};

/** A declaration with `share` of the design size, in which every volume has a whole policy and a share. */
export function designCluster(share: number): object {
  const clients = times(1000 * share, (n) => ({
    name: `web${n}`,
    address: `10.1.${n >> 7}.${(n % 128) + 1}`,
  }));
  const names = clients.map(({ name }) => name);
  return {
    servers: times(128 * share, (n) => ({
      name: `gluster${n}`,
      address: `10.0.0.${n + 1}`,
      disks: times(24, (disk) => ({ serial: `S${n}-${disk}`, mount: `/bricks/b${disk}` })),
    })),
    clients,
    volumes: times(1000 * share, (n) => ({
      ...{ name: `v${n}`, type: 'replica 3', size: '1TiB', allow: names.slice(0, 10) },
      policy: writePolicyTable(defaultPolicy),
      options: { 'performance.cache-size': '512MB', 'network.ping-timeout': '10' },
    })),
    shares: times(1000 * share, (n) => ({
      name: `share${n}`,
      volume: `v${n}`,
      size: '1GiB',
      allow: ['10.1.0.0/16'],
    })),
    mounts: times(8, (n) => ({ volume: `v${n}`, on: names, at: `/mnt/v${n}` })),
  };
}

const lines = (count: number, make: (index: number) => string): string => times(count, make).join('\n');
const depth = '32 levels';
const width = '10000 entries in one';

type ExcessiveFile = [what: string, limit: string, make: () => string];

export const excessiveFiles: readonly ExcessiveFile[] = [
  [
    'late brackets',
    depth,
    () => `${lines(20, (n) => `t${n}:\n${lines(1000, (key) => `  k${key}: v`)}`)}\nend: ${'['.repeat(40)}`,
  ],
  ['a dotted key', depth, () => `${'a.'.repeat(1e6)}a = 1`],
  ['a dotted table', depth, () => `[${'a.'.repeat(9000)}a]`],
  ['inline tables', depth, () => 'a = {'.repeat(1e5)],
  ['TOML lists', depth, () => `a = ${'['.repeat(1e6)}`],
  ['JSON lists', depth, () => '['.repeat(2e5) + ']'.repeat(2e5)],
  ['JSON objects', depth, () => '{"a":'.repeat(2e5)],
  ['YAML brackets', depth, () => `a: ${'['.repeat(2e5)}`],
  ['YAML dashes', depth, () => '- '.repeat(2e5)],
  ['YAML indentation', depth, () => lines(2000, (n) => `${' '.repeat(n)}a:`)],
  ['a chain of aliases', depth, () => `a: &a0 1\n${lines(99, (n) => `k${n}: &a${n + 1} [*a${n}]`)}`],
  ['TOML keys', '400000 keys', () => lines(410_000, (n) => `${n}=1`)],
  ['JSON keys', '400000 keys', () => `{${times(410_000, (n) => `"${n.toString(36)}":1`)}}`],
  ['YAML keys', '400000 keys', () => `a: {${'k,'.repeat(410_000)}}`],
  ['an array of tables', width, () => '[[a]]\n'.repeat(6e5)],
  ['a JSON list', width, () => `{"servers":[${'1,'.repeat(19e5)}1]}`],
  ['many TOML tables', '400000 keys', () => lines(18_000, (n) => `[t${n >> 1}.${n % 2}${'.a'.repeat(29)}]`)],
  [
    'many JSON lists',
    '1050000 list entries',
    () => `{"a":[${times(200, () => `[${times(9000, () => 1)}]`)}]}`,
  ],
  ['a long key', '1024 characters', () => `{"${'a.'.repeat(1e6)}":1}`],
  ['a long TOML text', '520000 characters', () => `a = "${'/a'.repeat(2e6)}"`],
  ['a long JSON text', '520000 characters', () => `{"a":"${'/a'.repeat(2e6)}"}`],
  ['a long YAML text', '520000 characters', () => `a: ${'/a'.repeat(2e6)}`],
  [
    'aliases of aliases',
    '1050000 list entries',
    () => `a: &a0 1\n${lines(12, (n) => `k${n}: &a${n + 1} [${times(9, () => `*a${n}`)}]`)}`,
  ],
  [
    'aliases of a long text',
    '4194304 characters',
    () => `a: &a ${'x'.repeat(1e5)}\nb: [${times(99, () => '*a')}]`,
  ],
  [
    'aliases of a long key',
    '4194304 characters',
    () => `a: &a {${'k'.repeat(1000)}: 1}\nb: [${times(5000, () => '*a')}]`,
  ],
  [
    'repeated merges',
    '400000 keys',
    () => `a: &a {${times(999, (n) => `k${n}: 1`)}}\nb:\n${'  <<: *a\n'.repeat(999)}`,
  ],
];

const server = 'servers: [{name: a, address: 10.0.0.1}]\n';
const volumesWith = (count: number, rest: string): string =>
  `${server}volumes:\n${lines(count, (n) => `- name: v${n}\n  type: distribute\n  subvolumes: 1\n  ${rest}`)}`;
const hosts = times(1000, (n) => `${times(3, () => 'a'.repeat(60)).join('.')}.web${n}`);

/** YAML that the release 275f3ba4 accepted, each with a key of the result and its value. */
export const releasedDeclarations: readonly [
  what: string,
  make: () => string,
  key: string,
  value: unknown,
][] = [
  [
    '160,000 keys in 2.5 MB',
    () => volumesWith(1000, `options:\n${lines(160, (n) => `    user.${n}: a`)}`),
    'volumes.length',
    1000,
  ],
  [
    '410,000 list entries',
    () => volumesWith(410, `allow: [${times(1000, () => 'a')}]`),
    'volumes.length',
    410,
  ],
  [
    '500,000 words in texts',
    () => volumesWith(250, `options: {user.a: ${'a '.repeat(2000)}}`),
    'volumes.length',
    250,
  ],
  [
    '500,000 words in comments',
    () => `${server}${`# ${'a '.repeat(50)}\n`.repeat(10_000)}`,
    'servers.length',
    1,
  ],
  [
    'long host names in one text',
    () =>
      `${server}clients:\n${lines(1000, (n) => `- {name: ${hosts[n]}, address: 10.1.${n >> 7}.${(n % 128) + 1}}`)}\nmounts: [{volume: v, at: /mnt/v, on: "${hosts}"}]`,
    'mounts.0.on.length',
    1000,
  ],
  [
    'a long name of an option',
    () => volumesWith(1, `options: {user.${'k'.repeat(246)}: a}`),
    'volumes.0.options',
    { [`user.${'k'.repeat(246)}`]: 'a' },
  ],
  [
    '12,000 options of one volume',
    () => volumesWith(1, `options:\n${lines(12_000, (n) => `    user.${n}: a`)}`),
    'volumes.length',
    1,
  ],
  ['a merge in quotes', () => volumesWith(1, '!!merge "<<": {tags: [ssd]}'), 'volumes.0.tags', ['ssd']],
  [
    'an ordered table',
    () => volumesWith(1, 'options: !!omap [user.a: b]'),
    'volumes.0.options',
    { 'user.a': 'b' },
  ],
  [
    'an anchor within one of the same name',
    () => volumesWith(1, 'tags: &a [&a ssd, nvme]\n  options: {user.a: *a}'),
    'volumes.0.options',
    { 'user.a': 'ssd' },
  ],
];
