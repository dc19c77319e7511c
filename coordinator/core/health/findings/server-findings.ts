// Findings about servers that are offline, run another version, have a wrong clock, or are copies of another machine.

import { formatDuration } from '../../../../shared/lib/duration.ts';
import { atTime } from '../../../../shared/lib/time.ts';
import { releaseOf, version } from '../../../../shared/lib/version.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { mostRosterServers } from '../../../../shared/model/mesh/roster.ts';
import type { Cluster, ClusterServer } from '../../cluster/cluster.ts';
import { lateBy } from '../../cluster/server-clock.ts';
import { freshBeatMs, freshReportMs, returnWindowMs, type State } from '../../cluster/state.ts';
import { listNames } from '../../cluster/wording.ts';
import { outdatedHosts } from '../../pool/one-release.ts';
import { makeFinding } from '../make-finding.ts';
import { droppedFinding } from './report-findings.ts';

export function serverFindings(state: State, cluster: Cluster): Finding[] {
  return [
    ...cluster.servers
      .filter(({ isFresh }) => !isFresh)
      .flatMap((server) => findSilence(server, cluster.now)),
    ...findOtherVersions(cluster),
    ...findWrongClocks(cluster),
    ...findUnwatched(cluster),
    ...findClonedAgents(state, cluster.now),
    ...state.dropped.map((dropped) => droppedFinding(null, dropped)),
  ];
}

function findSilence(server: ClusterServer, now: number): Finding[] {
  const { name, state } = server;
  const code = server.role === 'client' ? 'client-silent' : 'server-silent';
  const newest = Math.max(state.reportAt, state.beatAt ?? 0);
  // Only a recent report without a beat: the agent has just started, and its first beat is on the way.
  if (state.beat?.run !== state.report.run && now - state.reportAt <= freshBeatMs) return [];
  const find = (sentence: string) => [makeFinding(code, name, sentence, { SERVER: name })];
  if (newest > now)
    return find(`${name} was last seen in the future: the clock of the coordinator was set back`);
  const isBeating = state.beatAt !== null && now - state.beatAt <= freshBeatMs;
  return find(
    isBeating && now - state.reportAt > freshReportMs
      ? `${name} is online, but has sent no report since ${atTime(state.reportAt)}`
      : `${name} is offline: last seen at ${atTime(newest)}`,
  );
}

/** One or two late reports may arrive after a restart. More mean that two agents report alternately. */
const returnsOfClones = 4;

function findClonedAgents({ returnedRuns }: State, now: number): Finding[] {
  return [...returnedRuns].flatMap(([name, { count, at }]) => {
    if (count < returnsOfClones || now - at >= returnWindowMs) return [];
    const sentence = `two agents report as ${name}: one machine is a clone of the other`;
    return [makeFinding('cloned-agent', name, sentence, { NAME: name })];
  });
}

/** One finding for each version of another release, with all its servers: an update proceeds from server to server. */
function findOtherVersions(cluster: Cluster): Finding[] {
  const byVersion = Map.groupBy(outdatedHosts(cluster), ({ state }) => state.report.agentVersion);
  return [...byVersion].map(([other, servers]) => {
    const sentence = `Mortar ${other} runs on ${listNames(servers)}, but ${version} on the coordinator host`;
    const isNewer = releaseOf(other).localeCompare(releaseOf(version), 'en', { numeric: true }) > 0;
    return makeFinding('versions-differ', other, sentence, isNewer ? { as: 'newer' } : {});
  });
}

/**
 * Gluster orders changes by the clocks of the machines that make them. Changes to one file on two machines within a second are unlikely.
 */
const wrongMs = 1_000;

/** One finding for each machine whose clock differs from most others. No clock is trusted by default, not even the coordinator's. */
function findWrongClocks({ servers }: Cluster): Finding[] {
  const fresh = servers.filter(({ isFresh }) => isFresh);
  const heard = fresh.map(({ name, state }) => ({ name, where: name, lateMs: lateBy(state) }));
  const clocks = [{ name: 'coordinator', where: 'the coordinator host', lateMs: 0 }, ...heard];
  const sorted = clocks.map(({ lateMs }) => lateMs).sort((a, b) => a - b);
  const usualMs = sorted[Math.floor((sorted.length - 1) / 2)] ?? 0;
  return clocks.flatMap(({ name, where, lateMs }) => {
    const offMs = lateMs - usualMs;
    if (Math.abs(offMs) < wrongMs) return [];
    const sentence = `the clock of ${where} is ${formatDuration(Math.abs(offMs))} ${offMs > 0 ? 'behind' : 'ahead of'} the others`;
    return [makeFinding('clock-differs', name, sentence)];
  });
}

function findUnwatched({ servers }: Cluster): Finding[] {
  const { length } = servers.filter(({ role }) => role === 'server');
  if (length <= mostRosterServers) return [];
  const sentence = `${length} servers are known, and agents monitor at most ${mostRosterServers} of them`;
  return [makeFinding('partly-seen', 'servers', sentence)];
}
