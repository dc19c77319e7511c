// Reports of a volume that is geo-replicated to another cluster.
import type { PeerUuid } from '../../../shared/model/names.ts';
import type { BrickReplica } from '../../../shared/model/report/replication.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { morning } from '../clusters/cluster-builder.ts';

export const target = 'root@backup1::copy';

/**
 * Adds a worker to each brick, or to those of `volume`: an active one that has copied everything, unless `workerOf` changes it or returns null
 * for no worker.
 */
export function withWorkers(
  workerOf: (server: string) => Partial<BrickReplica> | null,
  volume?: string,
): (report: Report) => Report {
  return (report) => {
    const own = workerOf(report.server);
    const { bricks } = report.sections;
    if (own === null || bricks.kind !== 'seen') return report;
    const replica: BrickReplica = {
      ...{ target, creator: 'x' as PeerUuid, state: 'active', syncedAt: morning },
      ...{ behindSince: null, check: null, ...own },
    };
    const value = bricks.value.map((brick) =>
      volume === undefined || brick.volume === volume ? { ...brick, replicas: [replica] } : brick,
    );
    return { ...report, sections: { ...report.sections, bricks: { ...bricks, value } } };
  };
}
