// Large files for the tests and the bench of the reader: valid ones, and one past each limit in each format.
import { stringify as writeToml } from 'smol-toml';
import { stringify as writeYaml } from 'yaml';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { writePolicyTable } from '../../../../shared/model/policy/policy-table.ts';

export function times<T>(count: number, make: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => make(index));
}

export const writers: Readonly<Record<string, (value: object) => string>> = {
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

const afterMuchYaml = (end: string): string =>
  `${lines(120, (n) => `t${n}: &t${n}\n${lines(1000, (key) => `  k${key}: v`)}`)}\nend: ${end}`;

/** YAML with nearly the most words, which is within all limits until its last key. */
export const excessiveEnds: readonly ExcessiveFile[] = [
  ['late brackets', depth, () => afterMuchYaml('['.repeat(40))],
  ['late dashes', depth, () => afterMuchYaml(`\n${'- '.repeat(40)}`)],
  ['a late list', width, () => afterMuchYaml(`[${times(10_001, () => 1)}]`)],
  ['late aliases', '150000 keys', () => afterMuchYaml(`[${times(40, () => '*t0')}]`)],
  ['a late key', '256 characters', () => afterMuchYaml(`{${'k'.repeat(256)}: 1}`)],
  ['a late text', '100000 characters', () => afterMuchYaml(`|\n ${'a'.repeat(2e6)}`)],
];

export const excessiveFiles: readonly ExcessiveFile[] = [
  ...excessiveEnds,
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
  ['TOML keys', width, () => lines(60_000, (n) => `k${n} = 1`)],
  ['JSON keys', width, () => `{${times(60_000, (n) => `"k${n}":1`)}}`],
  ['YAML keys', width, () => lines(60_000, (n) => `k${n}: 1`)],
  ['an array of tables', width, () => '[[a]]\n'.repeat(6e5)],
  ['a JSON list', width, () => `{"servers":[${'1,'.repeat(19e5)}1]}`],
  ['many TOML tables', '150000 keys', () => lines(9000, (n) => `[t${n}${'.a'.repeat(30)}]`)],
  [
    'many JSON lists',
    '400000 list entries',
    () => `{"a":[${times(200, () => `[${times(9000, () => 1)}]`)}]}`,
  ],
  ['a long key', '256 characters', () => `{"${'a.'.repeat(1e6)}":1}`],
  ['a long TOML text', '100000 characters', () => `a = "${'/a'.repeat(2e6)}"`],
  ['a long JSON text', '100000 characters', () => `{"a":"${'/a'.repeat(2e6)}"}`],
  ['a long YAML text', '100000 characters', () => `a: ${'/a'.repeat(2e6)}`],
  ['lists in texts', '400000 list entries', () => lines(200, (n) => `k${n} = "${'a,'.repeat(9000)}"`)],
  ['much YAML', '400000 words', () => `a:\n${'- [1, 2]\n'.repeat(4e5)}`],
  [
    'aliases of aliases',
    '400000 list entries',
    () => `a: &a0 1\n${lines(12, (n) => `k${n}: &a${n + 1} [${times(9, () => `*a${n}`)}]`)}`,
  ],
  [
    'aliases of a long text',
    '4194304 characters',
    () => `a: &a ${'x'.repeat(1e5)}\nb: [${times(99, () => '*a')}]`,
  ],
  [
    'repeated merges',
    '150000 keys',
    () => `a: &a {${times(999, (n) => `k${n}: 1`)}}\nb:\n${'  <<: *a\n'.repeat(999)}`,
  ],
];
