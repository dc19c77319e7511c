// What a person reads before disks are declared: what is formatted, and that nothing is taken off a disk.
import { expect, test } from 'vitest';
import { differencesOfSlots } from '../../../../coordinator/core/declared/compare-declarations.ts';
import type { WithSlots } from '../../../../shared/model/declared/declared-disks.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';

const path = (text: string) => text as AbsolutePath;
const s1 = { serial: 'S1', mount: path('/b/1') };

test.each<[string, WithSlots, WithSlots, string[]]>([
  ['a disk', {}, { disks: [s1] }, ['the disk S1 is formatted and mounted on /b/1 if it is blank']],
  [
    'a disk with a partition, by its size',
    {},
    { disks: [{ size: 1024 ** 4, partition: true, mount: path('/b/1') }] },
    ['the disk of 1 TiB gets a partition, is formatted and mounted on /b/1 if it is blank'],
  ],
  ['the same', { disks: [s1], slots: [path('/s')] }, { disks: [{ ...s1 }], slots: [path('/s')] }, []],
  [
    'another disk',
    { disks: [s1] },
    { disks: [{ ...s1, serial: 'S2' }] },
    ['the disk S2 is formatted and mounted on /b/1 if it is blank (declared before: the disk S1)'],
  ],
  ['no disk any more', { disks: [s1] }, {}, ['the disk S1 stays as it is, and /b/1 is no longer offered']],
  [
    'other directories',
    { slots: [path('/old')] },
    { slots: [path('/x'), path('/y')] },
    ['/x and /y are offered for bricks', '/old is no longer offered'],
  ],
])('%s', (_, before, after, sentences) => {
  expect(differencesOfSlots(before, after)).toEqual(sentences);
});
