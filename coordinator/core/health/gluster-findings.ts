// Findings about GlusterFS itself: incompatible versions, rebalances that have failed or were started in an unsafe way, and parts of its state
// that could not be read, or only from the fallback source.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { Finding } from '../../../shared/model/finding.ts';
import { losesDataInRebalance } from '../../../shared/model/gluster.ts';
import type { Volume } from '../../../shared/model/volume.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { type Member, membersAmong } from '../cluster/members.ts';
import type { State } from '../cluster/state.ts';
import { describeUnread, type UnreadEntry, unreadOn } from '../cluster/unread.ts';
import { listed, listNames } from '../cluster/wording.ts';
import { areFilesHidden } from '../gates/rebalance-gates.ts';
import { makeFinding } from './make-finding.ts';
import { isBeingChanged } from './plan-findings.ts';

export function glusterFindings(state: State, cluster: Cluster): Finding[] {
  const members = membersAmong(cluster.servers);
  return [
    ...findVersions(members),
    ...findFailedRebalances(state, cluster, members),
    ...findHiddenFiles(cluster, members),
    ...(isPartlyRead(members) ? findUnreadState(cluster) : []),
  ];
}

const findVersions = memoize((members: readonly Member[]): readonly Finding[] => {
  const known = members.filter(({ role }) => role === 'server');
  const byVersion = Map.groupBy(
    known,
    ({ gluster }) => `${gluster.version} (op-version ${gluster.opVersion})`,
  );
  const groups = sortedByText(byVersion, ([version]) => version).map(
    ([version, servers]) => `${version} on ${listNames(servers)}`,
  );
  const findings: Finding[] = [];
  if (groups.length > 1) {
    const sentence = `the servers run different versions of GlusterFS: ${groups.join('; ')}`;
    findings.push(makeFinding('gluster-versions-differ', 'servers', sentence));
  }
  const unsafe = known.filter(({ gluster }) => losesDataInRebalance(gluster.version));
  if (unsafe.length > 0) {
    const sentence = `a rebalance may lose files: GlusterFS 11.0 runs on ${listNames(unsafe)}`;
    findings.push(makeFinding('rebalance-unsafe', 'servers', sentence));
  }
  return findings;
});

/** A rebalance that a plan has started is reported by that plan. */
function findFailedRebalances(state: State, cluster: Cluster, members: readonly Member[]): Finding[] {
  const failed = failedRebalances(members);
  if (failed.size === 0) return [];
  return cluster.volumes.flatMap(({ volume }) => {
    const own = failed.get(volume.id);
    if (own === undefined || isBeingChanged(state, volume)) return [];
    const where = listed(own.map(({ name, rebalance }) => `${name} (${rebalance.failures} failures)`));
    const sentence = `the last rebalance of ${volume.name} has failed on ${where}`;
    return [makeFinding('rebalance-failed', volume.name, sentence)];
  });
}

const failedRebalances = memoize((members: readonly Member[]) => {
  const failed = members.flatMap(({ name, gluster }) =>
    gluster.volumes.filter(hasFailed).map(({ id, rebalance }) => ({ name, id, rebalance })),
  );
  return Map.groupBy(failed, ({ id }) => id);
});

function hasFailed({ rebalance: { status, failures } }: Volume): boolean {
  const hasEnded = status === 'completed' || status === 'fix-layout-completed';
  return status.endsWith('failed') || (hasEnded && failures > 0);
}

function findHiddenFiles({ volumes }: Cluster, members: readonly Member[]): Finding[] {
  const moved = withMovedFiles(members);
  return volumes.flatMap(({ volume, subvolumes }) => {
    if (!moved.has(volume.id) || subvolumes.length < 2 || !areFilesHidden(volume)) return [];
    const sentence = `files of ${volume.name} were moved, and cluster.lookup-optimize is on: clients may not find some of them`;
    return [makeFinding('files-hidden', volume.name, sentence)];
  });
}

/** The volumes whose last rebalance or removal has moved files. */
const withMovedFiles = memoize(
  (members: readonly Member[]) =>
    new Set(
      members.flatMap(({ gluster }) =>
        gluster.volumes.flatMap(({ id, rebalance }) => (hasMovedFiles(rebalance) ? [id] : [])),
      ),
    ),
);

/** The replacement of a brick erases the number of moved files, but they stay hidden. */
function hasMovedFiles({ files, isReset = false }: Volume['rebalance']): boolean {
  return files === undefined ? isReset : files > 0;
}

function findUnreadState({ servers }: Cluster): Finding[] {
  return [
    ...findUnreadEntries('volume-unreadable', unreadOn(servers, 'volume'), servers),
    ...findUnreadEntries('peer-unreadable', unreadOn(servers, 'peer'), []),
    ...findFailingGetState(servers.filter(({ isFresh }) => isFresh)),
  ];
}

const isPartlyRead = memoize((members: readonly Member[]): boolean =>
  members.some(({ gluster }) => gluster.unread !== undefined || gluster.stateProblem !== undefined),
);

/** One finding for each volume or peer, with the reason from the first server that reports it. */
function findUnreadEntries(
  code: 'volume-unreadable' | 'peer-unreadable',
  all: readonly UnreadEntry[],
  servers: readonly ClusterServer[],
): Finding[] {
  const bySubject = Map.groupBy(all, ({ server, entry }) => entry.name ?? entry.id ?? server.name);
  return [...bySubject].flatMap(([subject, [first, ...others]]) => {
    if (first === undefined) return [];
    const names = new Set([first, ...others].map(({ server }) => server.name));
    const sentence = describeUnread(listed([...names]), first.entry);
    const isAlone = names.size === 1 && servers.some((server) => isReadOn(server, first));
    const details = isAlone ? { as: 'on-one', SERVER: first.server.name } : {};
    return [makeFinding(code, subject, sentence, details)];
  });
}

/** Whether a server with the same versions can read that volume. Then the files on the other server are the problem. */
function isReadOn(server: ClusterServer, { server: other, entry }: UnreadEntry): boolean {
  const isAlike =
    server.isFresh &&
    server.gluster?.version === other.gluster?.version &&
    server.state.report.agentVersion === other.state.report.agentVersion;
  return isAlike && server.gluster?.volumes.some(({ name }) => name === entry.name) === true;
}

/** One finding for each volume that caused the failure; if no volume did, one for each server. */
function findFailingGetState(fresh: readonly ClusterServer[]): Finding[] {
  const failing = fresh.flatMap(({ name, gluster }) => {
    if (gluster?.stateProblem === undefined) return [];
    const causes = gluster.volumes.filter(({ rebalance }) => rebalance.isReset === true);
    return [{ server: name, problem: gluster.stateProblem, causes: causes.map((volume) => volume.name) }];
  });
  const byVolume = Map.groupBy(
    failing.flatMap(({ server, causes }) => causes.map((volume) => ({ server, volume }))),
    ({ volume }) => volume,
  );
  return [
    ...[...byVolume].map(([volume, all]) => {
      const where = listed(all.map(({ server }) => server));
      const sentence = `the command gluster get-state fails on ${where} since a brick of ${volume} was replaced or reset`;
      return makeFinding('get-state-fails', volume, sentence);
    }),
    ...failing
      .filter(({ causes }) => causes.length === 0)
      .map(({ server, problem }) => {
        const sentence = `the command gluster get-state fails on ${server}: ${problem}`;
        return makeFinding('get-state-fails', server, sentence, { as: 'no-reset' });
      }),
  ];
}
