// Findings about parts of Gluster's state that could not be read, or only from the fallback source. All other parts stay visible.
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { Cluster, ClusterServer } from '../../cluster/cluster.ts';
import { describeUnread, halfAddedOn, type UnreadEntry, unreadOn } from '../../cluster/unread.ts';
import { listed } from '../../cluster/wording.ts';
import { inMixedPools } from '../../pool/mixed-versions.ts';
import { makeFinding } from '../make-finding.ts';

export function unreadFindings(cluster: Cluster): Finding[] {
  const { servers } = cluster;
  const halfAdded = new Set(halfAddedOn(servers).map(({ entry }) => entry.id));
  const unread = unreadOn(servers, 'volume').filter(({ entry }) => !halfAdded.has(entry.id));
  return [
    ...findUnreadEntries('volume-unreadable', unread, servers),
    ...findUnreadEntries('peer-unreadable', unreadOn(servers, 'peer'), []),
    ...findFailingGetState(servers.filter(({ isFresh }) => isFresh)),
  ];
}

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
    if (code === 'volume-unreadable' && inMixedPools(servers).has(first.server.name))
      return [makeFinding(code, subject, sentence, { as: 'mixed-pool' })];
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
