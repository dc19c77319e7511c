// What is found about deleted files that are still open, and about the protection of directories.
import type { DirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import { buildState, GiB, onServer } from '../../../support/clusters/cluster-builder.ts';
import { bricks, gluster } from '../../../support/reports/section-changes.ts';
import { clusterWith, type findingCases, found } from './finding-cases.ts';

const foundWith = (change: Parameters<typeof onServer>[1]) =>
  found(buildState(clusterWith(), { change: onServer('gluster1', change) }));

const withMarks = (status: DirectoryJob['status']) =>
  gluster(({ volumes }) => ({
    directoryJobs: volumes.map(({ id }) => ({
      volumeId: id,
      task: 'mark',
      status,
      percent: 0,
      message: 'it cannot be mounted',
    })),
  }));

export const expansionCases: typeof findingCases = [
  [
    'more deleted files than an agent counts',
    () => foundWith(bricks({ deletedFiles: { count: 1_000, bytes: GiB } })),
    [
      [
        'deleted-open-files',
        'vol1',
        'vol1 has at least 1000 deleted files (1 GiB) that clients still have open',
      ],
    ],
  ],
  [
    'directories that cannot be marked',
    () => foundWith(withMarks('failed')),
    [
      [
        'directories-unprotected',
        'vol1',
        'on gluster1, marking the directories of vol1 failed: it cannot be mounted',
      ],
    ],
  ],
  ['nothing while directories are marked', () => foundWith(withMarks('running')), []],
];
