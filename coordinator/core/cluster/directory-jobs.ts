// Finds the work of servers on the directories of a volume.

import type { ServerName } from '../../../shared/model/names.ts';
import type { DirectoryJob } from '../../../shared/model/report/directory-job.ts';
import type { Cluster } from './cluster.ts';
import { membersAmong } from './members.ts';

export interface ReportedJob extends DirectoryJob {
  readonly server: ServerName;
}

/** The jobs of all online servers. */
export function directoryJobsIn({ servers }: Pick<Cluster, 'servers'>): ReportedJob[] {
  return membersAmong(servers).flatMap(
    ({ name, gluster }) => gluster.directoryJobs?.map((job) => ({ ...job, server: name })) ?? [],
  );
}
