// Merges what the servers' glusterds report about each volume. Each change of such a report repeats this for all servers and volumes.
// Most servers report the same, which the coordinator stores as one shared value (loop/intern-reports.ts). Servers with the same value form
// one view and are processed once, and no objects, lists or sets are created for single reports.

import { compareText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { ServerName, VolumeId } from '../../../shared/model/names.ts';
import type { Unread } from '../../../shared/model/report/gluster.ts';
import type { KnownVolume } from '../../../shared/model/volume/known-volume.ts';
import { isTaskActive, type Volume } from '../../../shared/model/volume/volume.ts';
import type { ClusterServer, ClusterVolume } from './cluster.ts';
import { allMembersAmong, membersAmong, type ReportingMember } from './members.ts';
import { findUnread } from './unread.ts';

export interface VolumeReport<Server = ClusterServer> {
  readonly server: Server;
  readonly volume: Volume;
}

/** The volumes of a glusterd's list by id; the first one if two have the same. Cached with the list. */
const volumesById = memoize(
  (volumes: readonly Volume[]): ReadonlyMap<VolumeId, Volume> =>
    new Map([...volumes].reverse().map((volume) => [volume.id, volume])),
);

/** What the glusterds of online servers report about a volume, without servers that do not know it. */
export function freshReportsOf<Server extends Pick<ClusterServer, 'isFresh' | 'gluster'>>(
  servers: readonly Server[],
  volume: Volume,
): VolumeReport<Server>[] {
  return servers.flatMap((server) => {
    if (!server.isFresh) return [];
    const report = server.gluster === null ? undefined : volumesById(server.gluster.volumes).get(volume.id);
    return report === undefined ? [] : [{ server, volume: report }];
  });
}

/** Whether the reporting server works on a task of GlusterFS for the volume, or moves its files itself. */
export function isRebalancing({ server, volume }: VolumeReport<Pick<ClusterServer, 'gluster'>>): boolean {
  return isTaskActive(volume.rebalance.status) || isMovingFiles(server, volume.id);
}

export function isMovingFiles({ gluster }: Pick<ClusterServer, 'gluster'>, id: VolumeId): boolean {
  return gluster?.moves?.some(({ volumeId, status }) => volumeId === id && status === 'running') ?? false;
}

/** The volume as online servers report it. A value that several servers share is listed once. */
export function variantsOf(servers: readonly ClusterServer[], volume: Volume): readonly Volume[] {
  return variantsById(membersAmong(servers)).get(volume.id) ?? [];
}

const variantsById = memoize(
  (members: readonly ReportingMember[]): ReadonlyMap<VolumeId, readonly Volume[]> =>
    new Map(collectReports(groupPoolViews(members)).map(({ id, all }) => [id, [...new Set(all)]])),
);

/** One or more servers that share one list of volumes and are all online or all offline. */
interface PoolView {
  readonly volumes: readonly Volume[];
  /** Unreadable entries of their glusterds. A server with such entries has its own view. */
  readonly unread: readonly Unread[];
  readonly isFresh: boolean;
  readonly servers: readonly ReportingMember[];
}

/** What the views report about one volume, in their order. */
interface Reports {
  readonly id: VolumeId;
  readonly views: PoolView[];
  readonly all: Volume[];
  readonly online: Volume[];
}

export type MergedVolume = Pick<ClusterVolume, 'volume' | 'knownBy' | 'isConsistent'>;

export function mergeVolumes(servers: readonly ClusterServer[]): readonly MergedVolume[] {
  return merge(allMembersAmong(servers));
}

const merge = memoize((servers: readonly ReportingMember[]): readonly MergedVolume[] => {
  const views = groupPoolViews(servers);
  // One list for all volumes that every server knows, so that they share what is cached with it.
  const allServers = namesOf(views);
  return collectReports(views).flatMap((reports) => {
    const volume = newestReport(reports);
    if (reports.views.length === views.length)
      return { volume, knownBy: allServers, isConsistent: doAllAgree(reports.online) };
    const knowing = new Set(reports.views);
    const without = views.filter((view) => view.isFresh && !knowing.has(view));
    const lacking = without.filter(({ unread }) => findUnread(unread, volume) === undefined);
    const mayBeUnread = lacking.length < without.length;
    const online = reports.views.filter(({ isFresh }) => isFresh);
    // Only offline servers still know it, while an online server of their pool does not: it was deleted.
    if (online.length === 0 && !mayBeUnread && isPeerOfAny(lacking, reports.views)) return [];
    const agree = isPeerOfAny(lacking, online) ? false : doAllAgree(reports.online);
    return { volume, knownBy: namesOf(reports.views), isConsistent: agree && mayBeUnread ? null : agree };
  });
});

/** The views of `servers`, in the order of their first servers. */
function groupPoolViews(servers: readonly ReportingMember[]): PoolView[] {
  const fresh = new Map<readonly Volume[], ReportingMember[]>();
  const silent = new Map<readonly Volume[], ReportingMember[]>();
  const views: PoolView[] = [];
  for (const server of servers) {
    const { volumes, unread = [] } = server.gluster;
    const known = server.isFresh ? fresh : silent;
    const own = unread.length === 0 ? known.get(volumes) : undefined;
    if (own !== undefined) {
      own.push(server);
      continue;
    }
    const members = [server];
    if (unread.length === 0) known.set(volumes, members);
    views.push({ volumes, unread, isFresh: server.isFresh, servers: members });
  }
  return views;
}

/** If a view has two volumes with the same id, the first counts. */
function collectReports(views: readonly PoolView[]): Reports[] {
  const found: Reports[] = [];
  const byId = new Map<VolumeId, Reports>();
  for (const view of views) {
    for (let place = 0; place < view.volumes.length; place += 1) {
      const volume = view.volumes[place] as Volume;
      // Most servers list volumes in the same order, and comparing positions is faster than a map lookup.
      let reports = found[place]?.id === volume.id ? found[place] : byId.get(volume.id);
      if (reports === undefined) {
        reports = { id: volume.id, views: [], all: [], online: [] };
        byId.set(volume.id, reports);
        found.push(reports);
      }
      if (reports.views.at(-1) === view) continue;
      reports.views.push(view);
      reports.all.push(volume);
      if (view.isFresh) reports.online.push(volume);
    }
  }
  return found;
}

/** The report to use: online servers before offline ones, then the highest version, then the first in the list. */
function newestReport({ all, online }: Reports): Volume {
  return (online.length > 0 ? online : all).reduce((best, report) =>
    (report.version ?? -1) > (best.version ?? -1) ? report : best,
  );
}

/** Null if there are no reports, or if no difference is known but one lacks its version or checksum. */
function doAllAgree(reports: readonly Volume[]): boolean | null {
  const [first] = reports;
  if (first === undefined) return null;
  let { version, checksum } = first;
  let isUntold = false;
  for (const report of reports) {
    version ??= report.version;
    checksum ??= report.checksum;
    isUntold ||= report.version === null || report.checksum === null;
    if (report.version !== null && report.version !== version) return false;
    if (report.checksum !== null && report.checksum !== checksum) return false;
    if (!haveSameBricks(report, first)) return false;
  }
  return isUntold ? null : true;
}

export function haveSameBricks(a: Pick<KnownVolume, 'bricks'>, b: Volume): boolean {
  return (
    a.bricks === b.bricks ||
    (a.bricks.length === b.bricks.length &&
      a.bricks.every((brick, index) => {
        const other = b.bricks[index];
        return brick.peer === other?.peer && brick.path === other.path;
      }))
  );
}

/** Whether a server of `views` that is not in `others` has a server of `others` in its pool. */
function isPeerOfAny(views: readonly PoolView[], others: readonly PoolView[]): boolean {
  if (views.length === 0) return false;
  const uuids = new Set(others.flatMap(({ servers }) => servers.map(({ gluster }) => gluster.uuid)));
  const isPeer = ({ gluster }: ReportingMember): boolean =>
    !uuids.has(gluster.uuid) && gluster.peers.some((peer) => peer.isMember && uuids.has(peer.uuid));
  return views.some(({ servers }) => servers.some(isPeer));
}

function namesOf(views: readonly PoolView[]): ServerName[] {
  return views.flatMap(({ servers }) => servers.map(({ name }) => name)).sort(compareText);
}
