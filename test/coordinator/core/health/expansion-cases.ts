// What is found about deleted files that are still open, and about the protection of directories.
import type { DirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import { buildState, GiB, onServer } from '../../../support/clusters/cluster-builder.ts';
import { bricks, gluster } from '../../../support/reports/section-changes.ts';
import { clusterWith, type findingCases, found } from './finding-cases.ts';

const foundWith = (change: Parameters<typeof onServer>[1]) =>
  found(buildState(clusterWith(), { change: onServer('gluster1', change) }));

const withJob = (status: DirectoryJob['status']) =>
  gluster(({ volumes }) => ({
    directoryJobs: volumes.map(({ id }) => ({
      volumeId: id,
      status,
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
    'directories that cannot be copied',
    () => foundWith(withJob('failed')),
    [['directories-unprotected', 'vol1', 'on gluster1, it cannot be mounted']],
  ],
  ['nothing while directories are copied', () => foundWith(withJob('running')), []],
];
