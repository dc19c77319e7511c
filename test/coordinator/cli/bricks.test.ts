// The columns of `mortar bricks` that say what is not known, and which heals are no files that are being written.

import { expect, test } from 'vitest';
import { type BrickView, brickStanding } from '../../../coordinator/api/views/brick-view.ts';
import { standing } from '../../../coordinator/api/views/standing.ts';
import { brickList } from '../../../coordinator/cli/commands/bricks.ts';
import { renderList } from '../../../coordinator/cli/list/list.ts';
import type { ClusterBrick } from '../../../coordinator/core/cluster/cluster.ts';

const brick = {
  volume: 'vol1',
  subvolume: 0,
  host: 'gluster1',
  path: '/bricks/b1/vol1',
  isArbiter: false,
  standing: standing('up', 'good'),
  isFresh: true,
  isUp: true,
  port: 50_000,
  pendingHeals: 12,
  lingeringHeals: 3,
  walk: null,
  sizeBytes: 2 ** 30,
  freeBytes: 2 ** 29,
} as BrickView;

test.each<[string, object, string]>([
  ['12 heals, of which 3 linger', {}, '12                3'],
  ['heals of which it is unknown whether they linger', { lingeringHeals: null }, '12          unknown'],
  ['heals that are not known', { pendingHeals: null, lingeringHeals: null }, 'unknown          unknown'],
])('the table tells of %s', (_, change, columns) => {
  const [title = '', line = ''] = renderList(brickList, [{ ...brick, ...change }], null).split('\n');
  expect(title).toMatch(/PENDING HEALS {2}PENDING > 1 MIN$/);
  expect(line.endsWith(columns)).toBe(true);
});

test.each<[string, { isFresh?: boolean; walk?: object }, string]>([
  ['a brick that was not walked', {}, 'up '],
  ['one without direct writes', { walk: { tampered: [] } }, 'up '],
  ['one with some', { walk: { tampered: [{ count: 2 }] } }, 'up (tampered) '],
  [
    'what was so when it was heard last',
    { isFresh: false, walk: { tampered: [{ count: 2 }] } },
    'up (stale, tampered) ',
  ],
])('the state of %s', (_, { isFresh = true, walk }, state) => {
  const member = { isUp: true, server: { isFresh }, seen: { walk } } as ClusterBrick;
  expect(renderList(brickList, [{ ...brick, standing: brickStanding(member, true) }], null)).toContain(
    `vol1  ${state}`,
  );
});
