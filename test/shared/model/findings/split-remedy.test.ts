// What of a remedy is to be typed, and where.
import { expect, test } from 'vitest';
import { splitRemedy } from '../../../../shared/model/findings/split-remedy.ts';

test.each([
  ['Look at the machine itself.', 'Look at the machine itself.', null],
  ['Run: gluster volume start films force', '', ['Run:', 'gluster volume start films force']],
  [
    'Start it. On a.example.org and on b: systemctl start x && y',
    'Start it.',
    ['On a.example.org and on b:', 'systemctl start x && y'],
  ],
  [
    'On each, add one. To see why: mortar slots. Run: mortar grow a',
    'On each, add one. To see why: mortar slots.',
    ['Run:', 'mortar grow a'],
  ],
  ['On the clone: stop glusterd, then start it.', 'On the clone: stop glusterd, then start it.', null],
])('%s', (remedy, words, command) => {
  const parts = splitRemedy(remedy);
  expect([parts.words, parts.command && [parts.command.where, parts.command.text]]).toEqual([words, command]);
});
