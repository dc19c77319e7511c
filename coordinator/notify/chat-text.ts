// Writes notifications for chats, PURE. Commands are code, which chats show byte for byte. Nothing else may be read as markup.
import { printedCommands } from '../../shared/lib/printed-commands.ts';
import { chatSyntax } from '../../shared/lib/shell-word.ts';
import type { Notification } from '../../shared/model/findings/notification.ts';
import { type Remedy, wordsBeforeCommand } from '../../shared/model/findings/remedy.ts';
import { inOneLine, textOf } from '../core/notifications/write-text.ts';

/** Chats split or cut longer messages at any place, even within a command. */
export const mostChatChars = 16_000;

/** `page` is the base address for links. */
export function chatText(notification: Notification, page: string | null, mostChars = mostChatChars): string {
  return textOf(notification, page, { writeLine, showRemedy, mostChars });
}

function writeLine(line: string): string {
  return line
    .split(printedCommands)
    .map((part, at) => (at % 2 === 1 && canBeCode(part) ? `\`${part}\`` : withoutMarkup(part)))
    .join('');
}

function showRemedy(remedy: Remedy): string {
  const { command } = remedy;
  const advice = `Remedy: ${inOneLine(wordsBeforeCommand(remedy))}`;
  // The advice can have commands of any program, with no mark at their end.
  const isPlain = withoutMarkup(advice) === advice && !/['*\\$]/.test(advice);
  const end = command === undefined ? [] : [withoutMarkup(command.where), inBlock(command.text)];
  return [isPlain ? advice : inBlock(advice), ...end].join('\n');
}

function inBlock(text: string): string {
  return canBeCode(text)
    ? `\`\`\`\n${text}\n\`\`\``
    : 'This text cannot be shown in a chat: see mortar health.';
}

/** True for all commands whose values were written by `shellWord`. */
function canBeCode(text: string): boolean {
  return text.search(chatSyntax) < 0;
}

/** Tags, links, and mentions. */
const starts = /<(?=\S)|\](?=\()|@(?=(?:all|channel|everyone|here)\b)|(?<!\w)@(?=\w)/gi;
/** Signs around bold text, code and so on. Those within names, paths, links and lists such as `'10.0.0.*,10.0.1.*'` can be copied. */
const signs = /`|\*(?=\w)|(?<![.'(|,])\*|~{2,}|(?<![\w/=])[_~]+(?!\/)/g;
const lookAlikes: Readonly<Record<string, string>> = {
  '`': '\u02cb',
  '*': '\u2217',
  '~': '\u223c',
  _: '\u02cd',
};

/**
 * Keeps names and reasons that operators typed from being read as markup. Chats have no common way to escape it, so each start gets a
 * zero-width space, and signs are replaced by ones that look alike.
 */
function withoutMarkup(text: string): string {
  return text
    .replace(starts, '$&\u200b')
    .replace(signs, (found) => [...found].map((sign) => lookAlikes[sign] ?? sign).join(''));
}
