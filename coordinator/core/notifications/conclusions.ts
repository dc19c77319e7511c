// What notifications are made from: the findings and plans of the newest activation, and the hosts that these say little about.
import { aboutVolumes } from '../../../shared/model/findings/catalogue/volumes.ts';
import type { ListedFinding } from '../../../shared/model/findings/finding.ts';
import type { News } from '../../../shared/model/findings/notification.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { type Expansion, whereNewFilesGo } from '../growth/expansions.ts';
import { serverIn } from '../health/trouble-by-server.ts';

/** Returns where new files go after an expansion, as a clause; null if its volume is unknown. */
export type NewFilesOf = (expansion: Expansion) => string | null;

export interface Conclusions {
  readonly findings: readonly ListedFinding[];
  readonly plans: readonly PlanRecord[];
  /** Offline machines, about which few findings are possible. */
  readonly silent: readonly Pick<ClusterServer, 'name' | 'role'>[];
  readonly newFilesOf?: NewFilesOf;
}

export function concludedIn(snapshot: {
  readonly findings: readonly ListedFinding[];
  readonly state: Pick<State, 'plans'>;
  readonly cluster: Pick<Cluster, 'servers'> & Partial<Pick<Cluster, 'volumes'>>;
}): Conclusions {
  const { findings, state, cluster } = snapshot;
  return {
    findings,
    plans: [...state.plans.values()],
    silent: cluster.servers.filter(({ isFresh }) => !isFresh),
    newFilesOf(expansion) {
      const { goal } = expansion.record.plan;
      const grown = cluster.volumes?.find(({ volume }) => 'volumeId' in goal && volume.id === goal.volumeId);
      return grown === undefined ? null : whereNewFilesGo(state, grown, expansion);
    },
  };
}

/** `conclusions` in which the warnings that Mortar solves itself are only notices. What is critical harms users meanwhile, and stays so. */
export function withAutomaticAsNotices(conclusions: Conclusions): Conclusions {
  const findings = conclusions.findings.map(
    (finding): ListedFinding =>
      finding.isAutomatic && finding.severity === 'warning' ? { ...finding, severity: 'info' } : finding,
  );
  return { ...conclusions, findings };
}

/** The findings that say that a host is gone as a whole, the most exact first. */
export const outageCodes = ['server-dead', 'server-silent', 'client-silent'] as const;

const explainingSilence: readonly string[] = [...outageCodes, 'server-off-bus'];

/** Whether a server is offline, and no finding says so yet: its agent may still be connecting to a new coordinator. */
export function isSilenceOpen({ findings, silent }: Conclusions): boolean {
  // A split has one finding for all its servers, and without the bus there will be no other.
  if (silent.length === 0 || findings.some(({ code }) => code === 'network-split' || code === 'bus-away'))
    return false;
  const named = new Set(
    findings.filter(({ code }) => explainingSilence.includes(code)).map((f) => f.subject),
  );
  return silent.some(({ name, role }) => role === 'server' && !named.has(name));
}

/** Whether the subject is an offline host, or a part of one. */
export function isOnSilentHost({ subject }: Pick<News, 'subject'>, { silent }: Conclusions): boolean {
  return silent.some(({ name }) => name === serverIn(subject));
}

/**
 * Whether the finding may still exist unseen. Findings about a machine need that machine to be online, those about volumes need all
 * servers. That a dead server answers again is seen by the others.
 */
export function isOutOfSight(news: Pick<News, 'code' | 'subject'>, conclusions: Conclusions): boolean {
  const { findings, silent } = conclusions;
  if (news.code in aboutVolumes && silent.some(({ role }) => role === 'server')) return true;
  if (!isOnSilentHost(news, conclusions)) return false;
  const answers = ({ code, subject }: ListedFinding) => code === 'server-off-bus' && subject === news.subject;
  return news.code !== 'server-dead' || !findings.some(answers);
}
