// Parses JSON that people wrote or copied, PURE: errors name the place and how to correct it.
import { MortarError } from './errors.ts';
import { jsonPlaces } from './json-places.ts';
import { Outline } from './outline.ts';

/** Returns the value of `text`. Throws MortarError('bad-input') with the line of a mistake or limit. With `isSecret`, it quotes nothing. */
export function parseJson(text: string, { isSecret = false } = {}): unknown {
  jsonPlaces(text, { isFile: true });
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new MortarError('bad-input', `invalid JSON: ${describe(text, String(cause), isSecret)}`);
  }
}

const token =
  /\s+|"[^"\\\p{Cc}]*(?:\\.[^"\\\p{Cc}]*)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?\b|(?:true|false|null)\b|[{}[\],:]/uy;

function describe(text: string, message: string, isSecret: boolean): string {
  if (text.trim() === '') return 'the text is empty';
  const at = placeOf(text, message);
  const { line, column } = new Outline(text).placeAt(at);
  return `line ${line}, column ${column}: ${correct(text.slice(0, at), text.slice(at), isSecret)}`;
}

/** The engine names the place of most errors, but not of unknown words and missing values. */
function placeOf(text: string, message: string): number {
  let at = 0;
  let before = '';
  token.lastIndex = 0;
  for (let found = token.exec(text); found !== null; found = token.exec(text)) {
    const [word] = found;
    const isMissing = /^[:,[]?$/.test(before) && /^[:,}\]]$/.test(word);
    if (isMissing && before + word !== '[]') return at;
    before = word.trim() || before;
    at = token.lastIndex;
  }
  return at < text.length ? at : Number(/at position (\d+)/.exec(message)?.[1] ?? text.length);
}

/** Words in which a text goes on that is no JSON, and what to do about them. */
const corrections: readonly [start: RegExp, correction: string][] = [
  [/^(```|~~~)/, 'remove this line, which marks code in Markdown'],
  [/^(\/\/|\/\*|#)/, 'remove the comment, which JSON does not have'],
  [/^(-?Infinity|NaN)/i, 'write a number, or null for none'],
  [/^(true|false|null|none)\b/i, 'write true, false or null, in lower case'],
  [/^[“”„«»'‘’]/, 'write texts in straight double quotes'],
  [/^"/, 'the text has no closing quote, or a line break in it'],
];

function correct(before: string, rest: string, isSecret: boolean): string {
  const known = corrections.find(([start]) => start.test(rest));
  if (/,\s*$/.test(before) && /^[}\]]/.test(rest)) return `remove the comma before ${rest[0]}`;
  if (rest.trim() === '') return 'the end is missing';
  const [word = ''] = isSecret ? ['text'] : (/^\S{1,20}/.exec(rest) ?? []);
  return known === undefined || /^"[^"\n]*"/.test(rest) ? `unexpected ${word}` : known[1];
}
