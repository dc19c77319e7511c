// The sums of a walk, whose lists stay short for any number of entries.
import { expect, test } from 'vitest';
import type { Entry } from '../../../../../agent/privileged/brick/judge-entry.ts';
import { addToTally, emptyTally } from '../../../../../agent/privileged/work/scan/tally-usage.ts';

const rules = { subvolumes: 1, dataBricks: 1, rows: 2 };
const identity = { gfid: 'g', link: 'same', notedAt: null, isPointer: false };
const file = (path: string, bytes: number, other = {}) =>
  ({
    path,
    type: 'file',
    links: 2,
    diskBytes: bytes,
    shownBytes: bytes,
    place: 'names',
    identity,
    ...other,
  }) as Entry;
const link = (bytes: number, links: number) => file('.glusterfs/aa/bb/g', bytes, { place: 'links', links });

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

test.each([
  [
    'hard links count once',
    [file('a', 600, { links: 3 }), file('b', 600, { links: 3 })],
    {},
    { namedBytes: 600 },
  ],
  ['a link file is no file', [file('a', 512, { identity: { isPointer: true } })], {}, { files: 0 }],
  [
    'a fragment stands for its file',
    [file('a', 512), link(512, 2)],
    { dataBricks: 4 },
    { namedBytes: 2_048, linkedBytes: 2_048, diskBytes: 512 },
  ],
  [
    'shards count for their file',
    [file('a', 1, { identity: { shardedBytes: 9 } }), file('.shard/g.1', 8)],
    {},
    { namedBytes: 9, directories: [] },
  ],
  [
    'subvolumes share a directory',
    [file('d', 0, { type: 'directory' })],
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
