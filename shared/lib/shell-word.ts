// Writes values into commands that people paste into a shell, PURE. A word has nothing that a terminal, a page or a chat changes on the way.
import { inOctal } from './path-text.ts';

/** A full stop or a comma at the end would look like a part of the sentence. */
const plain = /^(?!=)[\p{L}\p{N}_@%+=:,./-]+(?<![.,:])$/u;

/** What chats interpret even within code: its end, tags, entities, and mentions of a whole channel. */
export const chatSyntax = /`|<(?=[^\s<])|&(?=#?\w+;)|@(?=(?:all|channel|everyone|here)\b)/giu;

/** Also invisible characters, spaces that HTML collapses, and the colon that announces a command. */
const fragile = new RegExp(`${chatSyntax.source}|<|\\p{C}|[^\\S ]|(?<=[ :]) `, 'iu');

/** Returns `value` as one word of a command, in quotes only if it needs them. */
export function shellWord(value: string): string {
  return plain.test(value) && !fragile.test(value) ? value : quotedWord(value);
}

/** Returns `value` as one word in quotes, on one line. */
export function quotedWord(value: string): string {
  if (!fragile.test(value)) return `'${value.replaceAll("'", "'\\''")}'`;
  // dash lacks $'…', so it is only used for the last line breaks, which $(…) drops.
  const head = value.replace(/\n+$/, '');
  const breaks = '\\n'.repeat(value.length - head.length);
  const format = head.replace(/^-|[^\w./-]/gu, (letter) => inOctal(new TextEncoder().encode(letter)));
  return `"$(printf '${format}')"${breaks === '' ? '' : `$'${breaks}'`}`;
}
