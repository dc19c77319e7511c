// Combines the last report of a server with its newest beat.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { ServerName, Zone } from '../../../shared/model/names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { answering } from '../../../shared/model/report/filesystem.ts';
import type { ListeningPort } from '../../../shared/model/report/network.ts';
import type { Beat } from '../../../shared/model/report/report.ts';
import { type Section, seen } from '../../../shared/model/report/section.ts';
import type { ClusterServer } from '../cluster/cluster.ts';
import { roleOf } from '../cluster/role.ts';
import type { SeenView } from '../cluster/seen-view.ts';
import { ageOf } from '../cluster/server-clock.ts';
import type { ServerState } from '../cluster/state.ts';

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
      tags: report.tags ?? none,
      role: roleOf(report, declared),
      gluster: seen(gluster),
      filesystems: filesystemsAfter(
        seen(filesystems) ?? none,
        beatAfter(filesystems, state)?.filesystems ?? none,
      ),
      bricks: bricksAfter(
        seen(bricks) ?? none,
        beatAfter(bricks, state)?.bricks ?? none,
        stalledAmong(seen(ports) ?? none),
      ),
    };
  },
);

const zonesOf = memoize(
  ({ servers }: DeclaredCluster): ReadonlyMap<ServerName, Zone | undefined> =>
    new Map(servers.map(({ name, zone }) => [name, zone])),
);

/**
 * The server's beat, if it is newer than this section of its report. A section may be up to half a minute older than the report. Compares
 * arrival times, because the agent's clock may jump between the two messages.
 */
function beatAfter(section: Section<unknown>, { report, reportAt, beat, beatAt }: ServerState): Beat | null {
  return beat?.run === report.run && (beatAt ?? 0) >= reportAt - ageOf(section, report.sentAt) ? beat : null;
}

/** With those that do not respond. */
type Reported = Parameters<typeof answering>[0];

/** One list, so that everything that is cached with it stays valid. */
const none: never[] = [];

/** Cached: without news of them, the lists stay the same while other parts of the reports change. */
const filesystemsAfter = memoize((reported: Reported, news: Beat['filesystems']) =>
  renew(filesystemsByPlace(reported), news, placeOfFilesystem, (filesystem, { freeBytes, inodesFree }) => {
    const isSame = filesystem.freeBytes === freeBytes && filesystem.inodesFree === inodesFree;
    return isSame ? filesystem : { ...filesystem, freeBytes, inodesFree };
  }),
);

const bricksAfter = memoize(
  (reported: readonly Brick[], news: Beat['bricks'], stalled: readonly number[]) => {
    const bricks = renew(bricksByPlace(reported), news, placeOfBrick, (brick, { isUp }) =>
      isUp === brick.isUp ? brick : { ...brick, isUp },
    );
    const hangs = ({ isUp, isDiskHanging, port }: Brick) =>
      isUp && (isDiskHanging || stalled.includes(port ?? 0));
    // A process that hangs is neither up nor down.
    return bricks.some(hangs)
      ? bricks.map((brick) => (hangs(brick) ? { ...brick, isUp: null } : brick))
      : bricks;
  },
);

const stalledAmong = memoize((ports: readonly ListeningPort[]): readonly number[] => {
  const stalled = ports.filter(({ isStalled }) => isStalled).map(({ port }) => port);
  return stalled.length === 0 ? none : stalled;
});

const placeOfFilesystem = ({ mountPoint }: { readonly mountPoint: string }): string => mountPoint;
const placeOfBrick = ({ path }: { readonly path: string }): string => path;

/** A list of a report, sorted by the place of its items, with the positions of the items of each place. */
interface Placed<T> {
  readonly items: readonly T[];
  readonly at: ReadonlyMap<string, readonly number[]>;
}

function placed<T>(items: readonly T[], placeOf: (item: T) => string): Placed<T> {
  const inOrder = sortedByText(items, placeOf);
  return { items: inOrder, at: Map.groupBy(inOrder.keys(), (at) => placeOf(inOrder[at] as T)) };
}

const filesystemsByPlace = memoize((reported: Reported) => placed(answering(reported), placeOfFilesystem));
const bricksByPlace = memoize((reported: readonly Brick[]) => placed(reported, placeOfBrick));

/** The items, updated with `news` for the same places; the same list if there is no news. */
function renew<T, N>(
  { items, at }: Placed<T>,
  news: readonly N[],
  placeOf: (news: N) => string,
  withNews: (item: T, news: N) => T,
): readonly T[] {
  let renewed = items as T[];
  for (const each of news) {
    for (const index of at.get(placeOf(each)) ?? []) {
      const item = renewed[index] as T;
      const next = withNews(item, each);
      if (next === item) continue;
      if (renewed === items) renewed = [...items];
      renewed[index] = next;
    }
  }
  return renewed;
}
