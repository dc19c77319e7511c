// Parses JSON that people wrote or copied, PURE: errors name the place and how to correct it.
import { visit } from 'jsonc-parser';
import { MortarError } from './errors.ts';
import { type Branch, Outline, type Places } from './outline.ts';

/** Returns the value of `text`. Throws as `jsonPlaces` does. */
export function parseJson(text: string): unknown {
  jsonPlaces(text);
  return JSON.parse(text);
}

/**
 * Returns the place of every key and list entry. Throws MortarError('bad-input') with the line of a mistake or limit. A field of a request
 * may be a whole file, which is checked when it is parsed. Nothing of a request is quoted, because its error is written to the audit log.
 */
export function jsonPlaces(text: string, { isRequest = false } = {}): Places {
  const outline = new Outline(text);
  const open: { branch: Branch; isList: boolean }[] = [];
  let current = outline.root;

  function beginValue(offset: number): Branch {
    const parent = open.at(-1);
    return parent?.isList ? outline.addEntry(parent.branch, offset) : current;
  }

  const visitor: Parameters<typeof visit>[1] = {
    onObjectBegin: (offset) => void open.push({ branch: beginValue(offset), isList: false }),
    onArrayBegin: (offset) => void open.push({ branch: beginValue(offset), isList: true }),
    onObjectEnd: () => open.pop(),
    onArrayEnd: () => open.pop(),
    onObjectProperty(name, offset) {
      current = outline.addKey(open.at(-1)?.branch ?? outline.root, name, offset);
    },
    onLiteralValue(value, offset, length) {
      if (beginValue(offset).depth > 1 || !isRequest)
        outline.check('textChars', typeof value === 'string' ? length - 2 : length, offset);
    },
    onError(_, offset) {
      const { line, column } = outline.placeAt(offset);
      const mistake = `line ${line}, column ${column}: ${correct(text.slice(0, offset), text.slice(offset), isRequest)}`;
      throw new MortarError(
        'bad-input',
        `invalid JSON: ${text.trim() === '' ? 'the text is empty' : mistake}`,
      );
    },
  };
  visit(text, visitor, { disallowComments: true });
  return outline;
}

/** Words in which a text goes on that is no JSON, and what to do about them. */
const corrections: readonly [start: RegExp, correction: string][] = [
  [/^(```|~~~)/, 'remove this line, which marks code in Markdown'],
  [/^(\/\/|\/\*|#)/, 'remove the comment, which JSON does not have'],
  [/^(-?Infinity|NaN)/i, 'write a number, or null for none'],
  [/^(true|false|null|none)\b/i, 'write true, false or null, in lower case'],
  [/^[“”„«»'‘’]/, 'write texts in straight double quotes'],
  [/^\s/, 'replace this special space with a normal one'],
  [/^"/, 'the text has no closing quote, or a line break in it'],
];

function correct(before: string, rest: string, isSecret: boolean): string {
  const known = corrections.find(([start]) => start.test(rest));
  if (before.trimEnd().endsWith(',') && /^[}\]]/.test(rest)) return `remove the comma before ${rest[0]}`;
  if (/^"[^"\n]*\\[^"\\/bfnrtu]/.test(rest.replaceAll('\\\\', '')))
    return 'write each backslash in this text twice';
  if (rest.trim() === '') return 'the end is missing';
  const [word = ''] = isSecret ? ['text'] : (/^\S{1,20}/.exec(rest) ?? []);
  return known === undefined || /^"[^"\n]*"/.test(rest) ? `unexpected ${word}` : known[1];
}
