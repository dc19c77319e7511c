// Judges news that still waits for a target. What is no longer true is held back, because it may return. Once it is over, an alert that
// was never delivered is withdrawn together with its all-clear.
import type { News } from '../../../shared/model/findings/notification.ts';
import { type Conclusions, isOutOfSight, isSilenceOpen } from './conclusions.ts';
import { findMatters } from './find-matters.ts';
import type { Telling, ToldMatters } from './new-notifications.ts';

/** Returns the news as it may be sent now; null if it must wait. */
export type Review = (news: News) => News | null;

function keyOf({ code, subject }: Pick<News, 'code' | 'subject'>): string {
  return `${code} ${subject}`;
}

/** Whether `news` says that something lasts. The end of a plan stays true. */
function isLasting({ event }: News): boolean {
  return event === 'finding' || event === 'plan-waiting';
}

/** Without `conclusions`, nothing is known to be true. */
export function reviewOf(told: ToldMatters, conclusions: Conclusions | null, now: number): Review {
  if (conclusions === null) return (news) => (isLasting(news) ? null : news);
  const matters = new Map(findMatters(conclusions, now).map((matter) => [matter.id, matter]));
  const ids = new Map([...told.values()].map(({ id, news }) => [keyOf(news), id]));
  const isUnsure = isSilenceOpen(conclusions);
  return (news) => {
    if (news.event === 'finding-over')
      return matters.get(`finding ${keyOf(news)}`)?.hush === null ? null : news;
    if (!isLasting(news)) return news;
    const id = ids.get(keyOf(news)) ?? '';
    // Another proposal may have replaced it.
    if (news.event === 'plan-waiting') return matters.get(id)?.news ?? null;
    const isUnseen = !isUnsure && told.get(id)?.goneAt === null && isOutOfSight(news, conclusions);
    return matters.has(id) || isUnseen ? news : null;
  };
}

/** Which queued news `telling` makes pointless: alerts that are over, and all-clears of findings that are back. */
export function outdatedBy({ told }: Telling): (queued: News) => boolean {
  const open = new Set([...told.values()].map(({ news }) => keyOf(news)));
  return (queued) =>
    isLasting(queued) ? !open.has(keyOf(queued)) : queued.event === 'finding-over' && open.has(keyOf(queued));
}

/** The `news` for a target that never got `withdrawn`. */
export function afterWithdrawal(news: readonly News[], withdrawn: readonly News[]): readonly News[] {
  const unheard = new Set(withdrawn.filter((each) => isLasting(each) && !each.isRepeated).map(keyOf));
  const stillOpen = new Set(withdrawn.filter(({ event }) => event === 'finding-over').map(keyOf));
  return news
    .filter((each) => each.event !== 'finding-over' || !unheard.has(keyOf(each)))
    .map((each) =>
      each.event === 'finding' && stillOpen.has(keyOf(each)) ? { ...each, isRepeated: true } : each,
    );
}
