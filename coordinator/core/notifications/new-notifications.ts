// Selects what is new since the last notification. Nothing is sent again because it disappears for a short time and comes back. The
// functions have no state: what was sent is passed in and returned.
import { minuteMs } from '../../../shared/lib/time.ts';
import { aboutVolumes } from '../../../shared/model/findings/catalogue/volumes.ts';
import type { ListedFinding } from '../../../shared/model/findings/finding.ts';
import type { News } from '../../../shared/model/findings/notification.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { whereNewFilesGo } from '../growth/expansions.ts';
import { returnMs } from '../health/follow-findings.ts';
import { serverIn } from '../health/trouble-by-server.ts';
import { gravityOf } from './choose-news.ts';
import { findMatters, type Matter, matterId, type NewFilesOf } from './find-matters.ts';

/** Something that was sent in a notification and is not known to be over. */
export interface Told {
  /** The id of the matter. */
  readonly id: string;
  readonly news: News;
  /** Since when it no longer exists, in ms since 1970; null while it does. */
  readonly goneAt: number | null;
  /** Since when a finding needs an operator, although it was sent as needing none. It is not saved. */
  readonly needsActionSince?: number;
}

/** By its id. */
export type ToldMatters = ReadonlyMap<string, Told>;

export interface Conclusions {
  readonly findings: readonly ListedFinding[];
  readonly plans: Iterable<PlanRecord>;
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
    plans: state.plans.values(),
    silent: cluster.servers.filter(({ isFresh }) => !isFresh),
    newFilesOf(expansion) {
      const { goal } = expansion.record.plan;
      const grown = cluster.volumes?.find(({ volume }) => 'volumeId' in goal && volume.id === goal.volumeId);
      return grown === undefined ? null : whereNewFilesGo(state, grown, expansion);
    },
  };
}

export interface Telling {
  /** The same object if nothing has changed. */
  readonly told: ToldMatters;
  readonly news: readonly News[];
}

/**
 * What to send at `now` (ms since 1970), given what was `told` before: new findings and plans, and findings that have not existed for
 * `goneMs`.
 */
export function newNotifications(
  told: ToldMatters,
  { findings, plans, silent, newFilesOf }: Conclusions,
  now: number,
  goneMs = returnMs,
): Telling {
  const next = new Map(told);
  const news: News[] = [];
  const matters = new Map(findMatters(findings, plans, now, newFilesOf).map((matter) => [matter.id, matter]));
  for (const [id, { isDue, news: fresh }] of matters) {
    const before = told.get(id);
    // If a muted finding still exists after the mute, it is sent again.
    if (fresh === null) next.delete(id);
    else if (before === undefined) {
      if (!isDue) continue;
      const one = isImplied(fresh, next) ? { ...fresh, isImplied: true } : fresh;
      news.push(one);
      next.set(id, { id, news: one, goneAt: null });
    } else if (isDue && outlivesCauses(before.news, told, matters, now)) {
      // It may have a new cause that was sent too.
      const isExplained = isImplied(fresh, next);
      if (!isExplained) news.push(fresh);
      next.set(id, { id, news: isExplained ? { ...fresh, isImplied: true } : fresh, goneAt: null });
    } else if (before.news.isAutomatic === true && fresh.isAutomatic !== true) {
      const needsActionSince = before.goneAt === null ? (before.needsActionSince ?? now) : now;
      if (now - needsActionSince >= needsActionMs) {
        const one = isImplied(fresh, next) ? { ...fresh, isImplied: true } : fresh;
        news.push(one);
        next.set(id, { id, news: one, goneAt: null });
      } else if (before.needsActionSince === undefined || before.goneAt !== null)
        next.set(id, { id, news: before.news, goneAt: null, needsActionSince: now });
    } else if (before.goneAt !== null || before.needsActionSince !== undefined)
      next.set(id, { id, news: before.news, goneAt: null });
  }
  for (const [id, before] of told) {
    if (matters.has(id)) continue;
    const goneAt = isOutOfSight(before.news, silent) ? null : (before.goneAt ?? now);
    if (goneAt !== null && now - goneAt >= goneMs) {
      next.delete(id);
      if (before.news.event === 'finding') news.push(endOf(before.news, goneAt));
    } else if (goneAt !== before.goneAt) next.set(id, { ...before, goneAt });
  }
  const isSame = next.size === told.size && [...next].every(([id, one]) => told.get(id) === one);
  return { told: isSame ? told : next, news };
}

/** An operator must learn that action is required after all, but a heal can hold an expansion back for seconds. */
const needsActionMs = minuteMs;

/** Bricks start a little later than their server. */
const outliveMs = minuteMs;

/** Whether `news` was only sent as a consequence, and its causes are over. People would otherwise only hear that these are resolved. */
function outlivesCauses(
  news: News,
  told: ToldMatters,
  matters: ReadonlyMap<string, Matter>,
  now: number,
): boolean {
  const isOver = (id: string): boolean =>
    !matters.has(id) && (!told.has(id) || now - (told.get(id)?.goneAt ?? now) >= outliveMs);
  return news.isImplied === true && (news.causedBy ?? []).map(matterId).every(isOver);
}

/** Whether all its causes were already sent with at least the same severity. Causes come before their consequences. */
function isImplied(news: News, told: ToldMatters): boolean {
  const causes = news.causedBy?.map((cause) => told.get(matterId(cause))?.news);
  return causes?.every((cause) => cause !== undefined && gravityOf(cause) >= gravityOf(news)) ?? false;
}

/**
 * Whether the finding may still exist unseen. Findings about a machine need that machine to be online, those about volumes need all
 * servers.
 */
function isOutOfSight({ code, subject }: News, silent: Conclusions['silent']): boolean {
  const machine = serverIn(subject);
  return silent.some(({ name, role }) => name === machine || (role === 'server' && code in aboutVolumes));
}

function endOf({ command: _, isAutomatic, ...news }: News, goneAt: number): News {
  // Its sentence would say that Mortar is still at work.
  const what = isAutomatic === true ? `${news.code} of ${news.subject}` : news.sentence;
  return { ...news, event: 'finding-over', sentence: `resolved: ${what}`, remedy: null, at: goneAt };
}
