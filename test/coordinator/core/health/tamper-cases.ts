// What the walk of a brick has found, and what is said of it.
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { BrickWalk } from '../../../../shared/model/report/brick-walk.ts';
import type { RebalanceStatus } from '../../../../shared/model/volume/volume.ts';
import { buildState, onServer } from '../../../support/clusters/cluster-builder.ts';
import { bricks, interruptedOn, taskOn } from '../../../support/reports/section-changes.ts';
import { clusterWith, found, withChange } from './finding-cases.ts';

const spec = 'gluster2:/bricks/b1/vol1-1';

function withWalk(
  tampered: BrickWalk['tampered'],
  over: Partial<BrickWalk> = {},
  brick: Partial<Brick> = {},
) {
  const walk = { passedFrom: null, entries: 9, tampered, hasMore: false, ...over };
  return found(withChange('gluster2', bricks({ ...brick, walk })));
}

function withHalfMoved(status: RebalanceStatus, isProcessGone = false) {
  const walk = {
    passedFrom: 0,
    entries: 9,
    tampered: [],
    hasMore: false,
    halfMoved: { count: 2, examples: ['a', 'b'] },
  };
  const withTask = taskOn('gluster2', { status, isProcessGone });
  const withFiles = onServer('gluster2', bricks({ walk }));
  return found(buildState(clusterWith(), { change: (report) => withTask(withFiles(report)) }));
}

export const tamperCases: [string, () => [string, string, string][], [string, string, string][]][] = [
  [
    'a file that was written to a brick',
    () => withWalk([{ kind: 'foreign', count: 1, examples: ['d/direct.txt'] }]),
    [
      [
        'brick-tampered',
        spec,
        `the brick ${spec} of vol1 was modified outside GlusterFS: 1 file not created by GlusterFS (d/direct.txt)`,
      ],
    ],
  ],
  [
    'a corrupt file',
    () => found(withChange('gluster2', bricks({ hasCorruptFiles: true }))),
    [['files-corrupt', spec, `GlusterFS has found corrupt files on the brick ${spec} of vol1`]],
  ],
  [
    'nothing while a brick is searched',
    () => found(buildState(clusterWith(), { change: interruptedOn('gluster2') })),
    [],
  ],
  [
    'a search that fails',
    () =>
      found(
        buildState(clusterWith(), { change: interruptedOn('gluster2', { problem: 'Input/output error' }) }),
      ),
    [
      [
        'brick-not-searched',
        spec,
        `the brick ${spec} of vol1 cannot be searched for half-moved files: Input/output error`,
      ],
    ],
  ],
  [
    'files whose move was interrupted',
    () => withHalfMoved('completed'),
    [
      [
        'files-half-moved',
        spec,
        `the brick ${spec} has 2 half-moved files, such as a, b: clients of vol1 may read outdated copies`,
      ],
    ],
  ],
  [
    'such files if the process of a running task is gone',
    () => withHalfMoved('started', true).filter(([code]) => code !== 'rebalance-stuck'),
    withHalfMoved('completed'),
  ],
  ['nothing while such files may still be moving', () => withHalfMoved('started'), []],
  [
    'more than is told of',
    () =>
      withWalk(
        [
          { kind: 'changed', count: 4, examples: ['a', 'b', 'c'] },
          { kind: 'removed', count: 256, examples: ['.glusterfs/0f/a0/x'] },
        ],
        { hasMore: true },
      ),
    [
      [
        'brick-tampered',
        spec,
        `the brick ${spec} of vol1 was modified outside GlusterFS: 4 files changed outside GlusterFS (a, b, c, …); 256 files removed outside GlusterFS, or lost in a crash of the brick (.glusterfs/0f/a0/x, …); and more`,
      ],
    ],
  ],
  [
    'nothing while a file that has another time may only be healed',
    () => withWalk([{ kind: 'changed', count: 1, examples: ['a'] }], {}, { lingeringHeals: 1 }),
    [],
  ],
];
