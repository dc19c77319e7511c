// Values as GlusterFS stores them.
import { expect, test } from 'vitest';
import * as decode from '../../../../agent/privileged/brick/attributes.ts';

const { attribute } = decode;
const uuid = 'd7de5886-0972-4755-a6c1-0410366d0ba7';
const file = (mode: number, attributes = {}, size = 0) => ({
  status: { mode: 0o100000 | mode, size },
  attributes,
});
const numbers = (...all: number[]): string => all.map(decode.numberAttribute).join('');

test('a gfid and the recorded places of a file, unless they are damaged', () => {
  const place = (text: string): string => Buffer.from(text, 'latin1').toString('hex');
  const attributes = {
    [attribute.gfid]: uuid.replaceAll('-', ''),
    'trusted.gfid2path.1': place(`${uuid}/a\n\xff`),
    'trusted.gfid2path.2': place(`${uuid}/..`),
    'trusted.gfid2path.3': place(`${uuid}/a/b`),
  };
  expect([decode.gfidIn(attributes), decode.gfidIn({ [attribute.gfid]: '12' })]).toEqual([uuid, null]);
  expect(decode.placesIn(attributes)).toEqual([{ parent: uuid, name: 'a\n\xff' }]);
});

test.each([
  [0o1000, true, [true, false]],
  [0o3644, true, [false, true]],
  [0o1000, false, [false, false]],
  [0o3644, false, [false, false]],
])('a file of mode %d, with linkto %s, is a link file or half-moved: %j', (mode, hasLink, expected) => {
  const entry = file(mode, hasLink ? { [attribute.linkTo]: '7600' } : {});
  expect([decode.isLinkFile(entry), decode.isHalfMoved(entry)]).toEqual(expected);
});

test('sizes of shards and fragments', () => {
  const shards = { [attribute.shardSize]: numbers(900, 0, 3, 0), [attribute.shardBlockSize]: numbers(400) };
  const [sharded, fragment] = [file(0, shards, 950), file(0, { [attribute.fragmentSize]: numbers(7) }, 512)];
  expect(decode.shardedSizeOf(sharded)).toEqual({ sizeBytes: 900, blockBytes: 400 });
  expect([sharded, fragment].map(decode.shardedBytesOf)).toEqual([1_536, null]);
  expect([sharded, fragment].map(decode.realSizeOf)).toEqual([900, 7]);
  expect([sharded, fragment].map(decode.heldSizeOf)).toEqual([950, 7]);
  expect(decode.shardedBytesOf(file(0, { [attribute.shardSize]: numbers(9, 0, -8, 0) }))).toBe(0);
});

test('counters of heals', () => {
  const blame = '000000020000000000000001';
  expect(decode.blamedAspects(blame)).toEqual(['data', 'names']);
  expect(decode.blamedAspects(decode.withoutBlame(blame, ['data']))).toEqual(['names']);
  expect(decode.fragmentCounters(numbers(3, 4))).toEqual({ data: 3n, metadata: 4n });
});

test('times, and none of another version', () => {
  const hex =
    '010000000000000000000000006b020254000000002ada1d26000000005e0be100000000001dcd6500000000005e0be1000000000000000000';
  const times = decode.timesIn({ [attribute.times]: hex });
  expect(times && [decode.msOf(times.mtime), decode.timesAttribute(times)]).toEqual([1_577_836_800_500, hex]);
  expect(times?.mtime).toBe(decode.timeOfNs(1_577_836_800_500_000_000n));
  expect(decode.timesIn({ [attribute.times]: `02${hex.slice(2)}` })).toBeNull();
});

test('the share of a layout, and the quota of the newest time', () => {
  expect(decode.layoutShareIn({ [attribute.layout]: '0000000100000000000000007fffffff' })).toBeCloseTo(0.5);
  const quota = decode.quotaNumbersIn({
    'trusted.glusterfs.quota.limit-set.1': numbers(5, 80),
    'trusted.glusterfs.quota.size.2': numbers(-1, 2, 3),
  });
  expect([quota('limit-set'), quota('size')]).toEqual([[], [0, 2, 3]]);
});
