// Finds out whether an offline server is dead or only disconnected from the bus. If it still answers newer probes, it is alive. If no
// server can reach it, it is dead or on the other side of a split network.
import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import { atTime } from '../../../../shared/lib/time.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { ClusterServer } from '../../cluster/cluster.ts';
import { probedHost } from '../../cluster/seen-view.ts';
import { listed } from '../../cluster/wording.ts';
import { type Evidence, silentAmong } from './evidence.ts';
import type { MeshConclusion } from './mesh-conclusion.ts';
import { relevantEvidence } from './relevant-evidence.ts';
import type { Witness } from './witness.ts';

/** The number of servers that must have failed to reach it, because one or two of them may be faulty themselves. */
const leastWitnesses = 3;
/** A dying server may have answered after its last beat, and one beat may be lost. */
const lateAnswerMs = 2_500;
/** Servers that went offline within this time did so together. Agents send a beat each second, but not in step. */
const togetherMs = 3_000;

/** The servers among `servers` that are offline and that no server can reach. */
export function findDead(servers: readonly ClusterServer[], now: number): ReadonlySet<ServerName> {
  const evidence = silentAmong(servers, now).size === 0 ? null : relevantEvidence({ servers, now });
  return new Set(evidence === null ? [] : findGone(evidence).dead);
}

export function findGone(evidence: Evidence): { conclusions: MeshConclusion[]; dead: Set<ServerName> } {
  const conclusions: MeshConclusion[] = [];
  const dead: { server: ServerName; since: number }[] = [];
  for (const [server, since] of evidence.silentSince) {
    const witnesses = evidence.about.get(server) ?? [];
    const inVain = witnesses.filter((witness) => isInVain(witness, evidence));
    const isLost = inVain.length > 0 && inVain.length >= Math.min(leastWitnesses, evidence.heard.size);
    const lastAnswerAt = Math.max(
      since,
      ...(isLost ? inVain.map(({ reading }) => reading.answeredAt ?? 0) : []),
    );
    const alive = witnesses.filter(
      ({ reading }) => reading.reach === 'answers' && (reading.answeredAt ?? 0) > lastAnswerAt + lateAnswerMs,
    );
    if (alive.length > 0) conclusions.push(offBus(server, since, alive));
    else if (isLost) dead.push({ server, since });
  }
  for (const group of together(dead)) conclusions.push(lost(group, evidence.heard.size));
  return { conclusions, dead: new Set(dead.map(({ server }) => server)) };
}

/** Whether the offline `server` still responds to others on the port of its glusterd: only its agent is down. */
export function isServing({ silentSince, about }: Evidence, server: ServerName): boolean {
  const since = silentSince.get(server);
  if (since === undefined) return false;
  return (about.get(server) ?? []).some(({ reading }) => {
    const isLater = (reading.answeredAt ?? 0) > since + lateAnswerMs;
    return reading.reach === 'answers' && reading.result === 'open' && isLater;
  });
}

/** An agent reports another host than the main one only if the main one has responded. */
function isInVain({ reading }: Witness, { hosts }: Evidence): boolean {
  const isPartial = hosts.get(reading.server)?.includes(probedHost(reading), 1) === true;
  return reading.reach === 'unreachable' && reading.helpers.reached === 0 && !isPartial;
}

function offBus(server: ServerName, since: number, alive: readonly Witness[]): MeshConclusion {
  const by = listed(alive.map(({ observer }) => observer));
  const isServing = alive.some(({ reading }) => reading.result === 'open');
  const how = isServing
    ? `glusterd there responds to ${by}`
    : `${by} can reach the server, on which glusterd is down`;
  const sentence = `the agent on ${server} is offline: no data since ${atTime(since)}, but ${how}`;
  return { code: 'server-off-bus', subject: server, servers: [server], sentence };
}

function lost(group: readonly { server: ServerName; since: number }[], heard: number): MeshConclusion {
  const servers = group.map(({ server }) => server);
  const since = atTime(Math.min(...group.map((each) => each.since)));
  const names = listed(servers, 8);
  const [first] = servers;
  const others = heard === 1 ? 'the only other online server cannot' : `none of ${heard} other servers can`;
  const why = `no data since ${since}, and ${others} reach`;
  if (servers.length === 1 && first !== undefined) {
    const sentence = `${first} is down or disconnected: ${why} it`;
    return { code: 'server-dead', subject: first, servers, sentence };
  }
  const sentence = `${names} are down or disconnected: ${why} them`;
  return { code: 'network-split', subject: first ?? '', servers, sentence };
}

/** The dead servers, grouped by those that went offline shortly after one another. */
function together<T extends { server: ServerName; since: number }>(dead: readonly T[]): T[][] {
  const groups: T[][] = [];
  for (const each of [...dead].sort((a, b) => a.since - b.since)) {
    const last = groups.at(-1);
    const before = last?.at(-1);
    if (last !== undefined && before !== undefined && each.since - before.since <= togetherMs)
      last.push(each);
    else groups.push([each]);
  }
  return groups.map((group) => sortedByText(group, ({ server }) => server));
}
