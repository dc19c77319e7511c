// Selects what is new since the last notification: one alert for one event, and one all-clear. Nothing is sent again because it disappears
// for a short time and comes back. The functions have no state: what was sent is passed in and returned.
import { minuteMs } from '../../../shared/lib/time.ts';
import type { News } from '../../../shared/model/findings/notification.ts';
import { returnMs } from '../health/follow-findings.ts';
import { isRestartEffect } from '../health/restart-effects.ts';
import { serverIn } from '../health/trouble-by-server.ts';
import { gravityOf } from './choose-news.ts';
import { type Conclusions, isOnSilentHost, isOutOfSight, outageCodes } from './conclusions.ts';
import { findMatters, type Matter, matterId } from './find-matters.ts';

/** Something that was sent in a notification and is not known to be over. */
export interface Told {
  /** The id of the matter. */
  readonly id: string;
  readonly news: News;
  /** Since when it no longer exists, in ms since 1970; null while it does. */
  readonly goneAt: number | null;
  /** Since when a finding needs an operator, although it was sent as needing none. It is not saved. */
  readonly needsActionSince?: number;
  /** Whether an operator has muted it since. It is not saved. */
  readonly wasMuted?: true;
}

/** By its id. */
export type ToldMatters = ReadonlyMap<string, Told>;

export interface Telling {
  /** The same object if nothing has changed. */
  readonly told: ToldMatters;
  readonly news: readonly News[];
}

export interface Pace {
  /** How long a finding must be gone to be resolved. */
  readonly goneMs: number;
  /** How long a possible effect of an outage waits for its cause. */
  readonly causeMs: number;
}

/** A server is known to be dead after 4 to 10 s, and an orderly shutdown stops its services some seconds before. */
export const causeMs = 20_000;

/** What to send at `now` (ms since 1970), given what was `told` before: new findings and plans, and findings that are over. */
export function newNotifications(
  told: ToldMatters,
  conclusions: Conclusions,
  now: number,
  pace: Pace = { goneMs: returnMs, causeMs },
): Telling {
  // What a maintenance brings back on purpose does not delay the all-clear of an earlier fault.
  const isPlannedReturn = ({ id, hush }: Matter) => hush === 'expected' && told.get(id)?.goneAt != null;
  const matters = new Map(
    findMatters(conclusions, now, pace.causeMs)
      .filter((matter) => !isPlannedReturn(matter))
      .map((matter) => [matter.id, matter]),
  );
  const next = new Map(told);
  for (const [id, before] of told) {
    const goneAt = matters.has(id) ? before.goneAt : goneSince(before, conclusions, now);
    if (goneAt !== before.goneAt) next.set(id, { ...before, goneAt });
  }
  const news = [...matters.values()].flatMap((matter) => {
    const { entry, item } = follow(matter, { told: next, matters, now });
    if (entry !== undefined) next.set(matter.id, entry);
    return item ?? [];
  });
  for (const { id, news: over, goneAt } of findEnded(next, conclusions, now - pace.goneMs)) {
    next.delete(id);
    if (over.event === 'finding') news.push(endOf(over, goneAt ?? now));
  }
  const isSame = next.size === told.size && [...next].every(([id, one]) => told.get(id) === one);
  return { told: isSame ? told : next, news };
}

interface Known {
  readonly told: ToldMatters;
  readonly matters: ReadonlyMap<string, Matter>;
  readonly now: number;
}

/** An operator must learn that action is required after all, but a heal can hold an expansion back for seconds. */
const needsActionMs = minuteMs;

/** What to remember about a matter that exists, and what to send. Causes come before their consequences. */
function follow(matter: Matter, known: Known): { entry?: Told; item?: News } {
  const { id, isDue, hush } = matter;
  const { told, now } = known;
  const before = told.get(id);
  const tell = () => {
    const news = explain(matter.news, known);
    if (before === undefined) return { entry: { id, news, goneAt: null }, item: news };
    return {
      entry: { id, news: forAllWhoHeard(news, before.news), goneAt: null },
      item: { ...news, isRepeated: true },
    };
  };
  if (before === undefined) return isDue && hush === null ? tell() : {};
  const present = { id, news: before.news, goneAt: null };
  const keep = (entry: Told) => {
    const { goneAt, needsActionSince, wasMuted } = before;
    const isSame =
      goneAt === null && needsActionSince === entry.needsActionSince && wasMuted === entry.wasMuted;
    return isSame ? {} : { entry };
  };
  if (hush !== null)
    return keep(hush === 'muted' || before.wasMuted ? { ...present, wasMuted: true } : present);
  if (before.wasMuted && before.goneAt === null) return tell();
  if (isDue && outlivesCauses(before.news, known)) {
    const again = tell();
    // It may have a new cause that was sent too.
    return again.item.isImplied ? { entry: again.entry } : again;
  }
  if (before.news.isAutomatic !== true) return keep(present);
  if (matter.news.isAutomatic === true)
    return gravityOf(matter.news) > gravityOf(before.news) ? tell() : keep(present);
  const needsActionSince = before.goneAt === null ? (before.needsActionSince ?? now) : now;
  return now - needsActionSince >= needsActionMs ? tell() : keep({ ...present, needsActionSince });
}

/** The all-clear is made from this, and must also reach the targets that selected the `earlier` alert. */
function forAllWhoHeard({ isImplied, ...news }: News, earlier: News): News {
  const { severity } = gravityOf(earlier) > gravityOf(news) ? earlier : news;
  return { ...news, severity, ...(isImplied && earlier.isImplied && { isImplied }) };
}

/** The agent, the disks and the bricks start later than their server. */
export const outliveMs = 2 * minuteMs;

/** Whether the matter exists, or has ended so recently that its effects may remain. */
function hasEffect(id: string, { told, matters, now }: Known): boolean {
  const earlier = told.get(id);
  return matters.has(id) || (earlier !== undefined && now - (earlier.goneAt ?? now) < outliveMs);
}

/** Whether `news` was only sent as a consequence, and its causes are over. People would otherwise only hear that these are resolved. */
function outlivesCauses({ isImplied, causedBy = [] }: News, known: Known): boolean {
  return isImplied === true && !causedBy.some((cause) => hasEffect(matterId(cause), known));
}

/** `news`, as implied if all its causes were sent with at least the same severity. What a host causes while it starts belongs to its outage. */
function explain(news: News, known: Known): News {
  const causedBy = news.causedBy ?? outageBehind(news, known);
  if (causedBy === undefined) return news;
  const causes = causedBy.map((cause) => known.told.get(matterId(cause))?.news);
  const isImplied = causes.every((cause) => cause !== undefined && gravityOf(cause) >= gravityOf(news));
  return { ...news, causedBy, ...(isImplied && { isImplied }) };
}

function outageBehind(news: News, known: Known): News['causedBy'] {
  if (news.event !== 'finding' || !isRestartEffect(news.code)) return undefined;
  const subject = serverIn(news.subject);
  const outage = outageCodes
    .map((code) => ({ code, subject }))
    .find((each) => {
      const id = matterId(each);
      return each.code !== news.code && known.told.has(id) && hasEffect(id, known);
    });
  return outage && [outage];
}

/** A finding that disappeared this shortly before its server was missed has probably gone with it. */
const missedAfterMs = minuteMs;

/** Since when a matter that is not found has been gone; null if that is unknown. A later outage does not undo an end that was seen. */
function goneSince({ news, goneAt }: Told, conclusions: Conclusions, now: number): number | null {
  if (goneAt !== null && now - goneAt >= missedAfterMs) return goneAt;
  return isOutOfSight(news, conclusions) ? null : (goneAt ?? now);
}

/** What has been gone since `latest` or longer. A cause and its consequences end together, and nothing ends on an offline host. */
function findEnded(told: ToldMatters, conclusions: Conclusions, latest: number): Told[] {
  const gone = [...told.values()].filter(({ goneAt }) => goneAt !== null);
  const eventsOf = ({ id, news }: Told) => [id, ...(news.causedBy ?? []).map(matterId)];
  const open = new Set([
    ...gone.filter(({ goneAt }) => (goneAt ?? 0) > latest).flatMap(eventsOf),
    ...gone.filter(({ news }) => isOnSilentHost(news, conclusions)).map(({ id }) => id),
  ]);
  // A cause that still exists holds back none of its consequences.
  const isHeld = (id: string) => open.has(id) && told.get(id)?.goneAt != null;
  return gone.filter((one) => !eventsOf(one).some(isHeld));
}

function endOf({ command: _, isAutomatic, ...news }: News, goneAt: number): News {
  // Its sentence would say that Mortar is still at work.
  const what = isAutomatic === true ? `${news.code} of ${news.subject}` : news.sentence;
  return { ...news, event: 'finding-over', sentence: `resolved: ${what}`, remedy: null, at: goneAt };
}
