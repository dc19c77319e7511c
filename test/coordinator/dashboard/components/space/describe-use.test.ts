// The words for the bars of a volume's subvolumes.
import { expect, test } from 'vitest';
import { describeUse } from '../../../../../coordinator/dashboard/components/space/describe-use.ts';

test.each<[readonly (number | null)[], string]>([
  [[70], '1 subvolume, 70% used'],
  [[70, 70], '2 subvolumes, 70% used'],
  [[70, null, 20], '3 subvolumes, 20% to 70% used'],
  [[null], 'usage unknown'],
])('subvolumes that are %j full', (usedPercents, words) => {
  expect(describeUse(usedPercents)).toBe(words);
});
