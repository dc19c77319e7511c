// Combines the last report of a server with its newest beat.

import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { ServerName, Zone } from '../../../shared/model/names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import { answering } from '../../../shared/model/report/filesystem.ts';
import type { ListeningPort } from '../../../shared/model/report/network.ts';
import type { Beat } from '../../../shared/model/report/report.ts';
import { type Section, seen } from '../../../shared/model/report/section.ts';
import { withZfsPools } from '../../../shared/model/report/zfs-pool.ts';
import type { ClusterServer, ServerState } from '../cluster/cluster.ts';
import { roleOf } from '../cluster/role.ts';
import type { SeenView } from '../cluster/seen-view.ts';
import { ageOf } from '../cluster/server-clock.ts';
import { withThinPool } from '../cluster/space/thin-pools.ts';

/** Cached: a server without new messages is the same object in successive clusters. */
export const viewServer = memoize(
  (
    state: ServerState,
    declared: DeclaredCluster | null,
    view: SeenView | null,
    isFresh: boolean,
  ): ClusterServer => {
    const { name, report } = state;
    const { gluster, filesystems, bricks, ports } = report.sections;
    return {
      name,
      state,
      isFresh,
      view,
      // A declared zone takes precedence over the server's own configuration.
      zone: (declared && zonesOf(declared).get(name)) ?? report.zone ?? null,
      tags: report.tags ?? [],
      role: roleOf(report, declared),
      gluster: seen(gluster),
      filesystems: withZfsPools(
        filesystemsAfter(seen(filesystems) ?? [], beatAfter(filesystems, state)?.filesystems ?? []),
      ).map((filesystem) => withThinPool(filesystem, report)),
      bricks: bricksAfter(seen(bricks) ?? [], beatAfter(bricks, state)?.bricks ?? [], seen(ports) ?? []),
    };
  },
);

const zonesOf = memoize(
  ({ servers }: DeclaredCluster): ReadonlyMap<ServerName, Zone | undefined> =>
    new Map(servers.map(({ name, zone }) => [name, zone])),
);

/**
 * The server's beat, if it is newer than this section of its report. A section may be up to a minute older than the report. Compares
 * arrival times, because the agent's clock may jump between the two messages.
 */
function beatAfter(section: Section<unknown>, { report, reportAt, beat, beatAt }: ServerState): Beat | null {
  return beat?.run === report.run && (beatAt ?? 0) >= reportAt - ageOf(section, report.sentAt) ? beat : null;
}

/** With those that do not respond. */
type Reported = Parameters<typeof answering>[0];

function filesystemsAfter(reported: Reported, news: Beat['filesystems']): Filesystem[] {
  const newer = new Map(news.map((each) => [each.mountPoint, each]));
  return sortedByText(answering(reported), ({ mountPoint }) => mountPoint).map((filesystem) => {
    const { freeBytes, inodesFree } = newer.get(filesystem.mountPoint) ?? filesystem;
    return { ...filesystem, freeBytes, inodesFree };
  });
}

function bricksAfter(
  reported: readonly Brick[],
  news: Beat['bricks'],
  ports: readonly ListeningPort[],
): Brick[] {
  const newer = new Map(news.map((each) => [each.path, each]));
  const stalled = ports.filter(({ isStalled }) => isStalled).map(({ port }) => port);
  return sortedByText(reported, ({ path }) => path).map((brick) => {
    const { isUp } = newer.get(brick.path) ?? brick;
    // A process that hangs is neither up nor down.
    const hangs = isUp && (brick.isDiskHanging || stalled.includes(brick.port ?? 0));
    return { ...brick, isUp: hangs ? null : isUp };
  });
}
