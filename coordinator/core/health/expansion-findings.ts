// Findings about what an expansion can harm: deleted files that are still open, and the owners and modes of directories.

import type { Finding } from '../../../shared/model/findings/finding.ts';
import { describeDirectoryJob } from '../../../shared/model/report/directory-job.ts';
import { type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import { describeDeletedFiles } from '../cluster/deleted-files.ts';
import { directoryJobsIn, type ReportedJob } from '../cluster/directory-jobs.ts';
import { makeFinding } from './make-finding.ts';

export function expansionFindings(cluster: Cluster): Finding[] {
  const failed = directoryJobsIn(cluster).filter(({ status }) => status === 'failed');
  const byVolume = new Map(failed.map((job) => [job.volumeId, job]));
  return [
    ...cluster.volumes.flatMap(findDeletedFiles),
    ...[...byVolume.values()].flatMap((job) => findUnprotected(job, cluster)),
  ];
}

function findDeletedFiles(volume: ClusterVolume): Finding[] {
  const { name } = volume.volume;
  const files = describeDeletedFiles(volume);
  return files === null ? [] : [makeFinding('deleted-open-files', name, `${name} has ${files}`)];
}

function findUnprotected(job: ReportedJob, cluster: Cluster): Finding[] {
  const name = volumeById(cluster, job.volumeId)?.volume.name;
  if (name === undefined) return [];
  const details = { SERVER: job.server, as: job.task === 'restore' ? 'after-expansion' : undefined };
  return [
    makeFinding(
      'directories-unprotected',
      name,
      `on ${job.server}, ${describeDirectoryJob(job, name)}`,
      details,
    ),
  ];
}
