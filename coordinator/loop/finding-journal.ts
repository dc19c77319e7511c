// Records in the journal when findings begin and end, so that an operator can see later what has happened. As for notifications,
// consequences are left out.

import { minuteMs } from '../../shared/lib/time.ts';
import type { FindingCode } from '../../shared/model/findings/finding.ts';
import type { News } from '../../shared/model/findings/notification.ts';
import type { ServerName } from '../../shared/model/names.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import { brickBySpec } from '../core/cluster/brick-by-spec.ts';
import { volumeByName } from '../core/cluster/cluster.ts';
import { hasLasted } from '../core/health/follow-findings.ts';
import { serverIn } from '../core/health/trouble-by-server.ts';
import { concludedIn } from '../core/notifications/conclusions.ts';
import { matterId } from '../core/notifications/find-matters.ts';
import { newNotifications, type ToldMatters } from '../core/notifications/new-notifications.ts';
import { writeFindingEntry } from '../store/finding-entries.ts';
import type { Store } from '../store/open-store.ts';
import type { JournalEntry } from '../store/store.ts';
import type { Current } from './current.ts';

/** Faster than that of notifications: the newest entries should not look like current problems for long. */
const pace = { goneMs: minuteMs, causeMs: 0 };

type AffectedObjects = Pick<JournalEntry, 'server' | 'volume'>;

/** Returns the function that records what has changed since its last call. */
export function createFindingJournal({
  store,
  clock,
  look,
  beganAt,
}: {
  store: Pick<Store, 'save'>;
  clock: Clock;
  /** Returns null before the first conclusions. */
  look: () => Current | null;
  /** Since when no other coordinator records findings, ms since 1970. */
  beganAt: () => number;
}): () => void {
  let told: ToldMatters = new Map();
  /** Where each subject was when its finding began. A finding often ends because its brick or server is gone. */
  const places = new Map<string, AffectedObjects>();
  return () => {
    const current = look();
    if (current === null) return;
    // A mute ends no finding. What a maintenance explains is left out.
    const findings = current.findings.map((finding) =>
      finding.expected === undefined ? { ...finding, mutedUntil: null } : finding,
    );
    const telling = newNotifications(told, concludedIn({ ...current, findings }), clock.now(), pace);
    const before = told;
    told = telling.told;
    if (telling.news.length === 0) return;
    for (const { event, subject } of telling.news)
      if (event === 'finding') places.set(subject, placeOf(subject, current));
    // The previous coordinator has recorded the findings that had lasted by then.
    const isNew = ({ code, at }: News) => !hasLasted(code as FindingCode, beganAt() - at);
    const journal = telling.news
      .filter((news) => news.event === 'finding-over' || (news.event === 'finding' && isNew(news)))
      .filter(({ severity, isImplied }) => severity !== 'info' && isImplied !== true)
      .map((news) => ({ ...entryOf(news, before, clock.now()), ...places.get(news.subject) }));
    const open = new Set([...told.values()].map(({ news }) => news.subject));
    for (const subject of places.keys()) if (!open.has(subject)) places.delete(subject);
    if (journal.length > 0) store.save({ journal });
  };
}

function placeOf(subject: string, { cluster }: Current): AffectedObjects {
  const name = serverIn(subject);
  const isServer = cluster.servers.some((server) => server.name === name);
  const affected = brickBySpec(cluster, subject)?.volume ?? volumeByName(cluster, name);
  return {
    ...(isServer && { server: name as ServerName }),
    ...(affected && { volume: affected.volume.name }),
  };
}

/** The end of a finding has the sentence that was `told` at its beginning. */
function entryOf({ event, code, subject, sentence, at }: News, told: ToldMatters, now: number): JournalEntry {
  const began = told.get(matterId({ code: code as FindingCode, subject }))?.news.sentence ?? sentence;
  const finding = event === 'finding' ? { sentence, endedAt: null } : { sentence: began, endedAt: at };
  return { at: now, plan: null, ...writeFindingEntry(finding) };
}
