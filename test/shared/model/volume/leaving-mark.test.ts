// The mark of a leaving subvolume names its first brick, and is Mortar's own.
import { expect, test } from 'vitest';
import { markedBricks } from '../../../../shared/model/volume/leaving-mark.ts';
import { whyNeverSet } from '../../../../shared/model/volume/unsettable-options.ts';
import { leavingOption } from '../../../../shared/model/volume/volume.ts';

const bricks = ['/a', '/b:/c'].flatMap((path) => ['fd00::1', 'Two'].map((host) => ({ host, path })));

test.each([
  ['fd00::1:/a', bricks.slice(0, 2)],
  ['FD00::1:/b:/c', bricks.slice(2)],
  ['Two:/a', []],
  ['fd00::1:/A', []],
  ['none', []],
  ['ending', []],
])('the value %s', (value, marked) => {
  const volume = { bricks, replicaCount: 2, disperseCount: 0, options: { [leavingOption]: value } };
  expect(markedBricks(volume)).toEqual(marked);
});

test('it cannot be declared or set', () => {
  expect(whyNeverSet('vol1', leavingOption, 'none')).toMatch(/^Mortar keeps/);
});
