// Findings about GlusterFS itself: incompatible or faulty versions, TLS files, and rebalances that have failed, are stuck or were started in an unsafe way.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { type Gluster, losesDataInRebalance, type TlsProblem } from '../../../shared/model/report/gluster.ts';
import { unsafeQuotasOn } from '../../../shared/model/volume/quota-daemon.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { hasDirectoryMounts } from '../clients/directory-mounts.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { type Member, membersAmong } from '../cluster/members.ts';
import type { State } from '../cluster/state.ts';
import { listed, listNames } from '../cluster/wording.ts';
import { areFilesHidden } from '../gates/rebalance-gates.ts';
import { makeFinding } from './make-finding.ts';
import { isBeingChanged } from './plan-findings.ts';

export function glusterFindings(state: State, cluster: Cluster): Finding[] {
  const members = membersAmong(cluster.servers);
  return [
    ...findVersions(members),
    ...findUnsafeQuotas(members),
    ...findTlsProblems(members),
    ...findFailedRebalances(state, cluster, members),
    ...findStuckTasks(members),
    ...findHiddenFiles(cluster, members),
  ];
}

function findVersions(members: readonly Member[]): readonly Finding[] {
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
}

const findUnsafeQuotas = memoize((members: readonly Member[]): readonly Finding[] => {
  const names = new Set(members.flatMap(({ gluster }) => unsafeQuotasOn(gluster)));
  const sentence = `${listed([...names].sort())} have quotas, but GlusterFS 11 can only serve those of one volume per pool: their clients can hang`;
  return names.size === 0 ? [] : [makeFinding('quotas-unsafe', 'servers', sentence)];
});

function findTlsProblems(members: readonly Member[]): readonly Finding[] {
  return members.flatMap(({ name, gluster }) => {
    if (gluster.tlsProblems === undefined) return [];
    const inUse = gluster.tlsProblems.filter((problem) => usersOf(problem, gluster).length > 0);
    return [...Map.groupBy(inUse, ({ isUsable }) => isUsable)].map(([isUsable, alike]) => {
      const users = listed(alike.flatMap((problem) => usersOf(problem, gluster)));
      const reasons = listed([...new Set(alike.map(({ sentence }) => sentence))]);
      const sentence = `new TLS connections to ${users} on ${name} ${isUsable ? 'will fail' : 'fail'}: ${reasons}`;
      return makeFinding(isUsable ? 'tls-expires' : 'tls-unusable', name, sentence, { SERVER: name });
    });
  });
}

/** What needs the files on this server. A volume without a brick there does not. */
function usersOf(problem: TlsProblem, { uuid, volumes }: Gluster): string[] {
  const names = new Set(problem.volumes);
  const served = volumes.filter(
    ({ name, bricks }) => names.has(name) && bricks.some(({ peer }) => peer === uuid),
  );
  return [...(problem.isOfGlusterd ? ['glusterd'] : []), ...served.map(({ name }) => name)];
}

/** A rebalance that a plan has started is reported by that plan. */
function findFailedRebalances(state: State, cluster: Cluster, members: readonly Member[]): Finding[] {
  const failed = failedRebalances(members);
  if (failed.size === 0) return [];
  return cluster.volumes.flatMap(({ volume }) => {
    const own = failed.get(volume.id);
    if (own === undefined || isBeingChanged(state, volume)) return [];
    const where = listed(
      own.map(({ name, rebalance }) => `${name} (${counted(rebalance.failures, 'failure')})`),
    );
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

const taskProblems = [
  {
    code: 'rebalance-stuck',
    flag: 'isProcessGone',
    describe: (servers: string) => `is shown as running on ${servers}, but its process has ended`,
  },
  {
    code: 'rebalance-idle',
    flag: 'isProcessIdle',
    describe: (servers: string) => `is shown as running on ${servers}, but it makes no progress there`,
  },
  {
    code: 'rebalance-looping',
    flag: 'isProcessLooping',
    describe: (servers: string) => `cannot finish the move of a sparse file on ${servers}`,
  },
] as const;

/** Cached: the servers of a pool share one list, which can have hundreds of volumes. */
const withTaskProblems = memoize((volumes: readonly Volume[]) =>
  volumes.filter(({ rebalance }) => taskProblems.some(({ flag }) => rebalance[flag])),
);

function findStuckTasks(members: readonly Member[]): readonly Finding[] {
  return taskProblems.flatMap(({ code, flag, describe }) => {
    const stuck = members.flatMap(({ name, gluster }) =>
      withTaskProblems(gluster.volumes)
        .filter(({ rebalance }) => rebalance[flag])
        .map((volume) => ({ name, volume: volume.name })),
    );
    return [...Map.groupBy(stuck, ({ volume }) => volume)].map(([volume, servers]) => {
      const sentence = `a rebalance or removal of ${volume} ${describe(listNames(servers))}`;
      return makeFinding(code, volume, sentence, { SERVER: servers[0]?.name });
    });
  });
}

function findHiddenFiles(cluster: Cluster, members: readonly Member[]): Finding[] {
  const moved = withMovedFiles(members);
  return cluster.volumes.flatMap(({ volume, subvolumes }) => {
    if (subvolumes.length < 2 || !areFilesHidden(volume)) return [];
    if (moved.has(volume.id)) {
      const sentence = `files of ${volume.name} were moved, and cluster.lookup-optimize is on: clients may not find some of them`;
      return [makeFinding('files-hidden', volume.name, sentence)];
    }
    if (volume.rebalance.taskId === null || !hasDirectoryMounts(cluster, volume)) return [];
    const sentence = `the layout of ${volume.name} has changed, and cluster.lookup-optimize is on: clients that mount one of its directories may not find older files`;
    return [makeFinding('files-hidden', volume.name, sentence, { as: 'in-directory' })];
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
