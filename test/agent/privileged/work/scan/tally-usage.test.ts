// The sums of a walk, whose lists stay short for any number of entries.
import { expect, test } from 'vitest';
import { attribute, numberAttribute } from '../../../../../agent/privileged/brick/attributes.ts';
import {
  type Counted,
  createTally,
  emptyTally,
} from '../../../../../agent/privileged/work/scan/tally-usage.ts';

const rules = { subvolumes: 1, dataBricks: 1, rows: 2 };
const file = (
  path: string,
  bytes: number,
  { attributes = {}, links = 2, mode = 0o100644, uid = 0 } = {},
): Counted => ({
  path,
  isHandle: false,
  entry: { status: { mode, uid, links, size: bytes, usedBytes: bytes }, attributes },
});
const link = (bytes: number, links: number) => ({
  ...file('.glusterfs/aa/bb/g', bytes, { links }),
  isHandle: true,
});

function addToTally(before: typeof emptyTally, entries: readonly Counted[], shape: typeof rules) {
  const tally = createTally(before, shape);
  for (const entry of entries) tally.add(entry);
  return tally.sum();
}

test('a directory of many small files overtakes earlier ones, and the lists stay short', () => {
  const early = Array.from({ length: 50 }, (_, at) => file(`d${at}/sub/f`, 100 + at));
  const late = Array.from({ length: 200 }, (_, at) => file(`late/sub/deep/${at}`, 1));
  let tally = emptyTally;
  for (const entry of [...early, ...late, file('top', 5)]) {
    tally = addToTally(addToTally(tally, [entry], rules), [], rules);
    expect(tally.directories.length).toBeLessThanOrEqual(6);
  }
  expect(tally).toMatchObject({
    files: 251,
    hasMoreDirectories: true,
    directories: [
      { path: 'late', bytes: 200, files: 200 },
      { path: 'd49', bytes: 149 },
      { path: 'late/sub', bytes: 200 },
      { path: 'd49/sub', bytes: 149 },
    ],
    largestFiles: [{ path: 'd49/sub/f' }, { path: 'd48/sub/f' }],
  });
});

test('an owner of many small files overtakes others across turns, and the last list is short', () => {
  const early = [1, 2, 3].map((uid) => file(`big${uid}`, 100 + uid, { uid }));
  const late = Array.from({ length: 300 }, (_, at) => file(`small${at}`, 1, { uid: 7 }));
  const before = [...early, ...late].reduce((tally, entry) => addToTally(tally, [entry], rules), emptyTally);
  expect(before.hasMoreOwners).toBeUndefined();
  expect(createTally(before, rules).sum(true)).toMatchObject({
    owners: [
      { path: '7', bytes: 300, files: 300 },
      { path: '3', bytes: 103, files: 1 },
    ],
    hasMoreOwners: true,
  });
});

test.each([
  [
    'hard links count once',
    [file('a', 600, { links: 3 }), file('b', 600, { links: 3 })],
    {},
    { namedBytes: 600 },
  ],
  [
    'a link file is no file',
    [file('a', 512, { attributes: { [attribute.linkTo]: '00' } })],
    {},
    { files: 0 },
  ],
  [
    'a fragment stands for its file',
    [file('a', 512), link(512, 2)],
    { dataBricks: 4 },
    { namedBytes: 2_048, linkedBytes: 2_048, diskBytes: 512 },
  ],
  [
    'shards count for their file',
    [
      file('a', 1, { attributes: { [attribute.shardSize]: numberAttribute(9).repeat(4) } }),
      file('.shard/g.1', 8),
    ],
    {},
    { namedBytes: 9 * 512, directories: [] },
  ],
  [
    'a directory counts itself, as du does, but an empty one is not listed',
    [file('empty', 512, { mode: 0o40755 }), file('d', 4_096, { mode: 0o40755 }), file('d/f', 512)],
    {},
    { namedBytes: 5_120, directories: [{ path: 'd', bytes: 4_608 }] },
  ],
  [
    'subvolumes share a directory',
    [file('d', 0, { mode: 0o40755 })],
    { subvolumes: 4 },
    { namedBytes: 1_024, files: 0 },
  ],
  [
    'a link without a name is an orphan',
    [link(700, 1)],
    {},
    { linkedBytes: 0, orphans: { count: 1, bytes: 700 } },
  ],
])('%s', (_, entries, shape, expected) => {
  expect(addToTally(emptyTally, entries, { ...rules, ...shape })).toMatchObject(expected);
});
