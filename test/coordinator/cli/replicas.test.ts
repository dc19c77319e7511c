// The line about a geo-replication session in `mortar describe`.
import { expect, test } from 'vitest';
import { standing } from '../../../coordinator/api/views/standing.ts';
import type { VolumeView } from '../../../coordinator/api/views/volume-view.ts';
import { renderReplica } from '../../../coordinator/cli/commands/volumes.ts';

type Replica = VolumeView['replicas'][number];

const check = { at: 0, files: 16, differing: [], problem: null };
const replica = {
  target: 'root@backup1::films',
  state: 'active',
  standing: standing('copying', 'good'),
  servers: [],
  isFirstCopy: false,
  behindSince: null,
  check,
  findings: [],
} as const;

test.each([
  [{}, 'copying, up to date, no differences in 16 compared files'],
  [{ check: null }, 'copying, up to date, not compared yet'],
  [{ check: { ...check, files: 0 } }, 'copying, up to date, no files to compare yet'],
  [{ isFirstCopy: true, check: null }, 'copying, the first copy is not finished, not compared yet'],
  [{ check: { ...check, differing: ['a'] } }, 'copying, up to date, 1 different in 16 compared files'],
  [
    {
      standing: standing('faulty', 'warning'),
      behindSince: Date.UTC(2026, 10, 21, 10),
      check: { ...check, problem: 'x' },
    },
    'faulty, changes since 2026-11-21 10:00:00Z are not copied yet, comparison failed',
  ],
])('%j is told as: %s', (over, words) => {
  const shown = { ...replica, ...over } as unknown as Replica;
  expect(renderReplica(shown)).toBe(`geo-replication to root@backup1::films: ${words}\n`);
});

test('findings follow with their remedies, and the command on a line of its own', () => {
  const finding = {
    since: Date.UTC(2026, 10, 21, 10),
    sentence: 'it is stopped',
    remedy: 'Start the session. Run: gluster volume x',
    command: { where: 'Run:', text: 'gluster volume x' },
  };
  const shown = { ...replica, state: 'stopped', findings: [finding] } as unknown as Replica;
  expect(renderReplica(shown).replaceAll('\u00a0', ' ').split('\n').slice(1)).toEqual([
    '  since 2026-11-21 10:00:00Z: it is stopped',
    '  Start the session.',
    '  Run: gluster volume x',
    '',
  ]);
});
