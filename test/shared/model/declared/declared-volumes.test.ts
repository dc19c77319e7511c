// Declared volumes: each mistake is found with the pointer to it.
import { expect, test } from 'vitest';
import {
  type DeclaredVolume,
  sizeOf,
  typeOf,
  volumeProblems,
} from '../../../../shared/model/declared/declared-volumes.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';

const good: DeclaredVolume = {
  ...{ name: 'vol1' as VolumeName, type: 'replica 3', size: '1TiB', tags: [] },
  options: { 'performance.cache-size': '512MB' },
};

const names = new Set(['web1', 'www']);

test('a good one has no problems, and says its type and size', () => {
  expect(volumeProblems([good], names)).toEqual([]);
  expect(typeOf(good).replicaCount).toBe(3);
  expect(sizeOf(good)).toBe(1024 ** 4);
  expect(sizeOf({ ...good, size: '2097152' })).toBe(2 * 1024 ** 2);
});

test.each<[string, DeclaredVolume[], string, RegExp]>([
  ['a name twice', [good, good], '/volumes/1/name', /volumes\[0\] is called vol1 already/],
  ['a striped type', [{ ...good, type: 'stripe 2' }], '/volumes/0/type', /use sharding instead/],
  ['what is no size', [{ ...good, size: 'big' }], '/volumes/0/size', /invalid size "big"/],
  ['no size at all', [{ ...good, size: '0' }], '/volumes/0/size', /must be greater than 0/],
  [
    'an unknown option',
    [{ ...good, options: { 'performance.cache-sise': '1GB' } }],
    '/volumes/0/options/performance.cache-sise',
    /Gluster knows no option performance.cache-sise; did you mean performance.cache-size\?/,
  ],
  [
    'an empty value',
    [{ ...good, options: { 'performance.cache-size': '' } }],
    '/volumes/0/options/performance.cache-size',
    /cannot be empty/,
  ],
  ...(
    [
      ['cluster.brick-multiplex', 'on', /run gluster volume set all cluster\.brick-multiplex on$/],
      ['cluster.server-quorum-ratio', '51%', /run gluster volume set all /],
      ['cluster.op-version', '110000', /run gluster volume set all cluster\.op-version 110000$/],
      ['cluster.localtime-logging', 'on', /run gluster volume set all cluster\.localtime-logging on$/],
      ['features.quota', 'on', /run gluster volume quota vol1 enable$/],
      ['features.inode-quota', 'on', /run gluster volume inode-quota vol1 enable$/],
      ['features.bitrot', 'on', /run gluster volume bitrot vol1 enable$/],
      ['features.scrub', 'Active', /run gluster volume bitrot vol1 scrub resume$/],
      ['features.scrub-throttle', 'lazy', /run gluster volume bitrot vol1 scrub-throttle /],
    ] as const
  ).map(([option, value, sentence]): [string, DeclaredVolume[], string, RegExp] => [
    `${option}, which no volume is given,`,
    [{ ...good, options: { [option]: value } }],
    `/volumes/0/options/${option}`,
    sentence,
  ]),
  [
    'two words for who may mount it',
    [{ ...good, allow: ['10.0.0.9'], options: { 'auth.allow': '10.0.0.9' } }],
    '/volumes/0/options/auth.allow',
    /leave one of the two out/,
  ],
  ...['wbe1', '10.0.0.300', '-x', '10.0.0.0-9'].map((typo): [string, DeclaredVolume[], string, RegExp] => [
    `an unknown client, ${typo},`,
    [{ ...good, allow: ['web1', typo] }],
    '/volumes/0/allow/1',
    / is not a declared host, an address, a network, or a pattern with \* or \?$/,
  ]),
])('%s is found', (_, volumes, pointer, sentence) => {
  expect(volumeProblems(volumes, names)).toEqual([{ pointer, sentence: expect.stringMatching(sentence) }]);
});

test('one without size and subvolumes is asked for either', () => {
  const { size: _, ...without } = good;
  expect(volumeProblems([without], names)).toMatchObject([{ pointer: '/volumes/0' }]);
});

test('machines by their names and aliases, addresses and patterns may be allowed', () => {
  const allow = ['web1', 'www', '10.0.0.3', 'fd00::1', '10.0.0.*', '10.0.0.?', '*'];
  expect(volumeProblems([{ ...good, allow }], names)).toEqual([]);
});
