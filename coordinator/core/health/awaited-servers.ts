// The hosts that had no time to report yet, after a start of the coordinator, a takeover or a return of the bus. Their silence is no
// finding, but the cluster is not known to be healthy either.
import type { Finding, FindingCode } from '../../../shared/model/findings/finding.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { reconnectMs } from '../cluster/own-condition.ts';
import type { State } from '../cluster/state.ts';

/** Findings that result from missing messages of a host. */
const silences: readonly FindingCode[] = ['server-silent', 'client-silent', 'server-off-bus'];
/** These also rest on the probes of other servers. */
const losses: readonly FindingCode[] = ['server-dead', 'network-split'];

/** Leaves out the findings about offline hosts while the bus is disconnected, and until their agents may have reconnected. */
export function withoutEarlySilences(
  findings: readonly Finding[],
  state: State,
  cluster: Cluster,
): readonly Finding[] {
  if (isDeaf(state, cluster.now))
    return findings.filter(({ code }) => !silences.includes(code) && !losses.includes(code));
  const unheard = new Set<string>(unheardHosts(state, cluster).map(({ name }) => name));
  if (unheard.size === 0) return findings;
  return findings.filter(({ code, subject }) => !silences.includes(code) || !unheard.has(subject));
}

/** The offline hosts of which it is too early to say why. */
export function awaitedHosts(state: State, cluster: Cluster): readonly ClusterServer[] {
  return isDeaf(state, cluster.now)
    ? cluster.servers.filter(({ isFresh }) => !isFresh)
    : unheardHosts(state, cluster);
}

function isDeaf({ own: { bus } }: State, now: number): boolean {
  return !bus.isThere || isRecent(bus.since, now);
}

/** Those that have sent no beat since a recent start. */
function unheardHosts({ steadySince }: State, { servers, now }: Cluster): readonly ClusterServer[] {
  return isRecent(steadySince, now) ? servers.filter(({ state }) => state.beatAt === null) : [];
}

function isRecent(since: number, now: number): boolean {
  return now >= since && now - since < reconnectMs;
}
