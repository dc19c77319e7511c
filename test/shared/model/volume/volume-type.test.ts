// A volume's type in words: every type that Gluster makes, and what is answered for those that it does not make any more.
import { expect, test } from 'vitest';
import { describeVolumeType, parseVolumeType } from '../../../../shared/model/volume/volume-type.ts';

test.each([
  ['distribute', 'distribute', 'distribute'],
  ['replica 2', 'replicate', 'replica 2'],
  ['distributed replica 3', 'replicate', 'replica 3'],
  ['replica 3 arbiter 1', 'arbiter', 'replica 3 arbiter 1'],
  ['replica 2 arbiter 1', 'arbiter', 'replica 3 arbiter 1'],
  ['Distributed Disperse 6 redundancy 2', 'disperse', 'disperse 6 redundancy 2'],
])('%s is a type', (text, kind, words) => {
  const type = parseVolumeType(text);
  expect(type).toMatchObject({ kind, isSharded: false });
  if (typeof type !== 'string') expect(describeVolumeType(type)).toBe(words);
  expect(parseVolumeType(`${text} sharded`)).toMatchObject({ kind, isSharded: true });
});

test.each([
  ['stripe 2', /use sharding instead: write type = "distribute sharded", which sets features.shard/],
  ['distributed striped 4', /write type = "distributed sharded"/],
  ['striped replica 2', /write type = "replica 2 sharded"/],
  ['replica', /^no type is called "replica"; available: "distribute"/],
  ['replica 1', /no type is called/],
  ['replica 33', /no type is called/],
  ['replica 3 arbiter 2', /an arbiter needs exactly two copies/],
  ['replica 4 arbiter 1', /an arbiter needs exactly two copies/],
  [
    'disperse 4 redundancy 2',
    /the redundancy of 4 bricks must be at least 1 and less than half of them, not 2/,
  ],
  ['disperse 4', /no type is called/],
  ['raid 5', /no type is called "raid 5"/],
])('%s is answered with what to write instead', (text, sentence) => {
  expect(parseVolumeType(text)).toMatch(sentence);
});
