// Findings about GlusterFS itself: different versions, TLS files, and rebalances that have failed or are stuck.
import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { renewsLayout } from '../../../../shared/model/plan/step.ts';
import type { Gluster, TlsProblem } from '../../../../shared/model/report/gluster.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { membersAmong, type ReportingMember } from '../../cluster/members.ts';
import { plansFor } from '../../cluster/plan-index.ts';
import type { State } from '../../cluster/state.ts';
import { listed, listNames } from '../../cluster/wording.ts';
import { makeFinding } from '../make-finding.ts';
import { isBeingChanged } from './plan-findings.ts';

export function glusterFindings(state: State, cluster: Cluster): Finding[] {
  const members = membersAmong(cluster.servers);
  return [
    ...findVersions(members),
    ...findTlsProblems(members),
    ...findFailedRebalances(state, cluster, members),
    ...findStuckTasks(members),
  ];
}

function findVersions(members: readonly ReportingMember[]): readonly Finding[] {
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
  return findings;
}

function findTlsProblems(members: readonly ReportingMember[]): readonly Finding[] {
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
function findFailedRebalances(
  state: State,
  cluster: Cluster,
  members: readonly ReportingMember[],
): Finding[] {
  const failed = failedRebalances(members);
  if (failed.size === 0) return [];
  return cluster.volumes.flatMap(({ volume }) => {
    // GlusterFS shows a stopped task as failed, without its ID.
    const own = failed
      .get(volume.id)
      ?.filter(({ rebalance }) => rebalance.taskId !== null || !wasCancelled(state, volume));
    if (!own?.length || isBeingChanged(state, volume, 'rebalance-failed')) return [];
    const where = listed(
      own.map(({ name, rebalance }) => `${name} (${counted(rebalance.failures, 'failure')})`),
    );
    const sentence = `the last rebalance of ${volume.name} has failed on ${where}`;
    return [makeFinding('rebalance-failed', volume.name, sentence)];
  });
}

/** Whether the last plan that has started a task of the volume was cancelled. */
function wasCancelled(state: State, volume: Volume): boolean {
  const last = plansFor(state, volume)
    .toSorted((a, b) => a.plan.writtenAt - b.plan.writtenAt)
    .findLast(({ plan, steps }) => plan.steps.some((step, at) => renewsLayout(step) && steps[at]?.attempts));
  return last?.status === 'cancelled';
}

const failedRebalances = memoize((members: readonly ReportingMember[]) => {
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

function findStuckTasks(members: readonly ReportingMember[]): readonly Finding[] {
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
