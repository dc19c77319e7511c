// Selects the news for one notification target: the events that it wants, the most severe first, up to a readable number.
import {
  mostNews,
  type News,
  type NewsEvent,
  type Notification,
} from '../../../shared/model/findings/notification.ts';
import { fewOfEachCode } from '../../../shared/model/findings/root-causes.ts';
import { type Severity, severities } from '../../../shared/model/findings/severity.ts';

export interface Wanted {
  readonly events: readonly NewsEvent[];
  /** The lowest severity of findings to send; plans are always sent. */
  readonly severity: Severity;
  /** The codes of the only findings to send. Default: all. */
  readonly codes?: readonly string[] | undefined;
  /** Whether people read the messages directly, not a program that evaluates codes. */
  readonly isForPeople?: boolean;
}

/** The news for a target with these settings; null if there are none. */
export function chooseNews(
  news: readonly News[],
  { events, severity, codes, isForPeople = false }: Wanted,
): Pick<Notification, 'news' | 'more'> | null {
  const chosen = news
    .filter(({ event }) => events.some((wanted) => wanted === event))
    .filter((each) => !isAboutFinding(each) || gravityOf(each) >= severities.indexOf(severity))
    // The cause of a selected finding may not be selected.
    .filter((each) =>
      codes === undefined
        ? !isForPeople || each.isImplied !== true
        : !isAboutFinding(each) || codes.includes(each.code),
    )
    .sort((a, b) => gravityOf(b) - gravityOf(a));
  if (chosen.length === 0) return null;
  if (chosen.length > mostNews) {
    const few = new Set(fewOfEachCode(chosen));
    chosen.sort((a, b) => gravityOf(b) - gravityOf(a) || Number(few.has(b)) - Number(few.has(a)));
  }
  return { news: chosen.slice(0, mostNews), more: Math.max(0, chosen.length - mostNews) };
}

function isAboutFinding({ event }: News): boolean {
  return event === 'finding' || event === 'finding-over';
}

/** The severity as a number; higher is more severe. */
export function gravityOf({ severity }: Pick<News, 'severity'>): number {
  return severities.indexOf(severity);
}
