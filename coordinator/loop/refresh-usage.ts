// Asks the data bricks of a volume to count their usage now. That only reads, so it is an inquiry and no order, and nothing is stored.
import { MortarError } from '../../shared/lib/errors.ts';
import type { ServerName } from '../../shared/model/names.ts';
import type { HealInquiry } from '../../shared/model/report/heal-entries.ts';
import type { ClusterVolume } from '../core/cluster/cluster.ts';

export type Inquire = (inquiries: ReadonlyMap<ServerName, HealInquiry>) => void;

/** Returns the bricks that were asked. Throws MortarError('conflict') unless each subvolume has one. */
export function refreshUsage(whole: ClusterVolume, askedAt: number, inquire: Inquire): string[] {
  const { name, id: volumeId } = whole.volume;
  const asked = whole.subvolumes.flatMap(({ bricks }, index) => {
    const able = bricks.flatMap(({ brick, server, seen }) =>
      !brick.isArbiter && server?.isFresh && seen?.hasVolumeId
        ? { server: server.name, path: brick.path }
        : [],
    );
    if (able.length > 0) return able;
    throw new MortarError(
      'conflict',
      `no data brick of subvolume ${index + 1} of ${name} can be scanned now; that needs an agent that is online, and a mounted disk`,
    );
  });
  inquire(
    new Map(
      Array.from(
        Map.groupBy(asked, ({ server }) => server),
        ([server, own]) => [
          server,
          { bricks: [], usage: { askedAt, volumeId, paths: own.map(({ path }) => path) } },
        ],
      ),
    ),
  );
  return asked.map(({ server, path }) => `${server}:${path}`);
}
