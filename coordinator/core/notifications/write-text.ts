// Writes notifications as text for mails and chats.

import { shortenText } from '../../../shared/lib/printed-commands.ts';
import { atTime } from '../../../shared/lib/time.ts';
import type { News, Notification } from '../../../shared/model/findings/notification.ts';
import { type Remedy, writeRemedy } from '../../../shared/model/findings/remedy.ts';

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
  return `${shortenText(head, maxSubjectLength - end.length)}${end}`;
}

/** Hundreds of bricks or volumes can have the same news, and chat services cut off long messages. */
const mostAlike = 5;

/** How a medium shows the lines of a message. */
interface Medium {
  readonly writeLine: (line: string) => string;
  readonly showRemedy: (remedy: Remedy) => string;
  readonly mostChars: number;
}

export const plainText: Medium = {
  writeLine: (line) => line,
  showRemedy: ({ remedy }) => `Remedy: ${inOneLine(remedy)}`,
  mostChars: Number.POSITIVE_INFINITY,
};

/** Enough for the line that counts what was left out. */
const lastLineChars = 100;

/** One paragraph for each news item that fits, but only a few of the same kind; `page` is the base address for links. */
export function textOf(
  { news, more }: Notification,
  page: string | null,
  medium: Medium = plainText,
): string {
  const kinds = Map.groupBy(news, ({ event, code }) => `${event} ${code}`);
  const omitted = [...kinds.values()].flatMap((alike) => alike.slice(mostAlike));
  const paragraphs: string[] = [];
  let room = medium.mostChars - lastLineChars;
  for (const item of news.filter((each) => !omitted.includes(each))) {
    const whole = describeNews(item, page, medium);
    const paragraph = whole.length <= room ? whole : describeNews(inBrief(item), page, medium);
    if (paragraph.length > room) omitted.push(item);
    else {
      paragraphs.push(paragraph);
      room -= paragraph.length + '\n\n'.length;
    }
  }
  const others = more + omitted.length;
  const list = omitted.every(({ event }) => event === 'finding') ? 'findings' : 'journal';
  const rest = `There ${others === 1 ? 'is' : 'are'} ${others} more: mortar ${list} shows all of them.`;
  return [...paragraphs, ...(others === 0 ? [] : [rest])].join('\n\n');
}

/** A remedy is never shortened: its command could lose a part, or the warning before it. */
function inBrief(news: News): News {
  const brief = { ...news, sentence: shortenText(news.sentence, maxSubjectLength), consequences: [] };
  const instead = writeRemedy({ remedy: 'It does not fit into this message.', command: 'mortar health' });
  return news.event === 'finding' ? { ...brief, ...instead } : brief;
}

function describeNews(news: News, page: string | null, { writeLine, showRemedy }: Medium): string {
  const { event, severity, code, subject, sentence, remedy, at, place, consequences = [], risks = [] } = news;
  const isFinding = event === 'finding' || event === 'finding-over';
  const line = (text: string): string => writeLine(inOneLine(text));
  return [
    line(isFinding ? `${severity}: ${sentence}` : sentence),
    ...(event === 'finding' ? consequences.map((consequence) => line(`- ${consequence}`)) : []),
    ...risks.map((risk) => line(`Risk: ${risk.sentence}`)),
    ...(remedy === null ? [] : [showRemedy({ ...news, remedy })]),
    line(`${isFinding ? `${code} of ${subject}, ` : ''}${atTime(at)}`),
    ...(page === null ? [] : [line(`${page.replace(/\/+$/, '')}/#${place}`)]),
  ].join('\n');
}

/** Replaces line breaks and other control characters in `text`, which may contain what operators typed. */
export function inOneLine(text: string): string {
  return text.replace(/[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]+/gu, ' ');
}
