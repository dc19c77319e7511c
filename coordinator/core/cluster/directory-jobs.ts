// Finds the work of servers on the directories of a volume, and their number.

import { memoize } from '../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { DirectoryJob } from '../../../shared/model/report/directory-job.ts';
import type { Cluster, ClusterVolume } from './cluster.ts';
import { membersAmong, type ReportingMember } from './members.ts';

export interface ReportedJob extends DirectoryJob {
  readonly server: ServerName;
}

/** The jobs of all online servers. */
export function directoryJobsOf({ servers }: Pick<Cluster, 'servers'>, volumeId: string): ReportedJob[] {
  return byVolume(membersAmong(servers)).get(volumeId) ?? [];
}

const byVolume = memoize(
  (members: readonly ReportingMember[]): ReadonlyMap<string, ReportedJob[]> =>
    Map.groupBy(
      members.flatMap(
        ({ name, gluster }) => gluster.directoryJobs?.map((job) => ({ ...job, server: name })) ?? [],
      ),
      ({ volumeId }) => volumeId,
    ),
);

/** About how many directories the volume has; null if they are few or not counted. The oldest subvolume has all of them. */
export function directoriesIn({ subvolumes }: ClusterVolume): number | null {
  const counts = subvolumes[0]?.bricks.flatMap(({ seen }) => seen?.directories ?? []) ?? [];
  return counts.length === 0 ? null : Math.max(...counts);
}
