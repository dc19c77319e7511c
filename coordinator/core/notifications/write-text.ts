// Writes notifications as text for mails and chats.

import { atTime } from '../../../shared/lib/time.ts';
import type { News, Notification } from '../../../shared/model/notification.ts';

/** Mail programs cut off longer ones. */
const maxSubjectLength = 120;

/** One line: `warning: vol1 has 9% free, and 2 more`. */
export function subjectOf({ news, more }: Notification): string {
  const [first] = news;
  const others = news.length - 1 + more;
  const end = others === 0 ? '' : `, and ${others} more`;
  const head =
    first === undefined
      ? ''
      : `${first.event === 'finding' ? `${first.severity}: ` : ''}${inOneLine(first.sentence)}`;
  const room = maxSubjectLength - end.length;
  return `${head.length > room ? `${head.slice(0, room - 1)}…` : head}${end}`;
}

/** Hundreds of bricks or volumes can have the same news, and chat services cut off long messages. */
const mostAlike = 5;

/** One paragraph for each news item, but only a few of the same kind; `page` is the base address for links. */
export function textOf({ news, more }: Notification, page: string | null): string {
  const kinds = Map.groupBy(news, ({ event, code }) => `${event} ${code}`);
  const omitted = [...kinds.values()].flatMap((alike) => alike.slice(mostAlike));
  const paragraphs = news.filter((each) => !omitted.includes(each)).map((each) => describeNews(each, page));
  const others = more + omitted.length;
  const list = omitted.every(({ event }) => event === 'finding') ? 'findings' : 'journal';
  const rest = `There ${others === 1 ? 'is' : 'are'} ${others} more: mortar ${list} shows all of them.`;
  return [...paragraphs, ...(others === 0 ? [] : [rest])].join('\n\n');
}

function describeNews(
  { event, severity, code, subject, sentence, remedy, at, place, consequences = [] }: News,
  page: string | null,
): string {
  const isFinding = event === 'finding' || event === 'finding-over';
  return [
    isFinding ? `${severity}: ${sentence}` : sentence,
    ...(event === 'finding' ? consequences.map((consequence) => `- ${consequence}`) : []),
    ...(remedy === null ? [] : [`Remedy: ${remedy}`]),
    `${isFinding ? `${code} of ${subject}, ` : ''}${atTime(at)}`,
    ...(page === null ? [] : [`${page.replace(/\/+$/, '')}/#${place}`]),
  ]
    .map(inOneLine)
    .join('\n');
}

/** Replaces line breaks and other control characters in `text`, which may contain what operators typed. */
function inOneLine(text: string): string {
  return text.replace(/[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]+/gu, ' ');
}
