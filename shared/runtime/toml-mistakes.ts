// Corrects the mistakes that people make most in TOML: missing or curly quotes, no-break spaces from a web page, `yes`, `:` instead of `=`,
// and commas at the end or in numbers. A correction is only suggested if it is valid.
import { parse } from 'smol-toml';

/** A longer line would hide the rest of the message. */
const longestLine = 120;

/** Returns the end of an error about `line`: how to write it. Empty if that is unknown. */
export function howToWrite(line: string): string {
  if (/^\s*(```|~~~)/.test(line)) return '; remove this line, which marks code in Markdown';
  // A correction may be shorter than its line, but finding it takes quadratic time.
  const correct = line.length > 10 * longestLine ? null : correctionOf(line);
  if (correct === null) return '';
  // The correction of an invisible character looks like the line itself.
  return strangeSpace.test(line)
    ? `; replace the no-break space in it by a normal one: ${correct}`
    : `; write: ${correct}`;
}

const strangeSpace = /[\u00a0\u2000-\u200b\u202f\u3000\ufeff]/;
// As texts, because a bundle escapes these characters only there.
const strangeQuotes = '[“”„‟″«»]';
const strangeApostrophes = '[‘’‚‛′]';

/**
 * Returns why the table or key on line `number` is refused: it exists twice. Null if no earlier line begins it, because it is a part of
 * another one.
 */
export function whyTwice(text: string, number: number): string | null {
  let table = '';
  const names = text.split('\n', number).map((line) => {
    const [, head, key] = /^\s*(?:\[{1,2}([\w."'\s-]+)\]|([\w."'-]+)\s*=)/.exec(line) ?? [];
    if (head !== undefined) table = `${head.trim()}.`;
    return head?.trim() ?? (key === undefined ? null : table + key);
  });
  const name = names.pop() ?? null;
  const first = name === null ? -1 : names.lastIndexOf(name);
  return first === -1 ? null : `${name} exists twice; the first one is on line ${first + 1}`;
}

function correctionOf(line: string): string | null {
  const plain = withPlainCharacters(line).trim();
  const correct = candidatesFor(plain).find((each) => each !== line.trim() && isValid(each));
  if (correct === undefined || correct.length > longestLine) return null;
  // Errors are logged, and an address may contain a secret.
  if (/token|password|secret/i.test(correct)) return correct.replace(/=.*/, '= "…"');
  return correct.replace(/(["'])[^"']*:\/\/[^"']*\1/g, '"…"');
}

function candidatesFor(plain: string): string[] {
  const [, opening, name, closing] = /^(\[{1,2})\s*([\w.-]+)\s*(\]{0,2})$/.exec(plain) ?? [];
  if (name !== undefined) return opening === '[[' || closing === ']]' ? [`[[${name}]]`] : [];
  const assigned = /^[\w."-]+\s*=/.test(plain) ? plain : plain.replace(/^([\w.-]+)\s*(:|\s)\s*/, '$1 = ');
  const quoted = withQuotes(assigned);
  return [
    ...[plain, quoted, quoted.replace(/,$/, ''), `${plain.replace(/,$/, '')}"`],
    plain.replace(/(=\s*\d+),(\d{1,2})(?=\s*(#|$))/, '$1.$2'),
    plain.replace(/^(\/\/|;)/, '#'),
  ];
}

/** Replaces spaces and quotes that look like those of TOML. */
function withPlainCharacters(line: string): string {
  return line
    .replace(new RegExp(strangeSpace, 'g'), ' ')
    .replace(new RegExp(strangeQuotes, 'g'), '"')
    .replace(new RegExp(strangeApostrophes, 'g'), "'");
}

/** Puts quotes around each value that is a text without them. */
function withQuotes(line: string): string {
  return line.replace(/([=[,]\s*)([^\s"'[\]{},#=][^"'[\]{},#=]*?)(?=\s*([,\]}#]|$))/g, (_, before, value) => {
    if (/^(yes|true)$/i.test(value)) return `${before}true`;
    if (/^(no|false)$/i.test(value)) return `${before}false`;
    return before + (isToml(`a = ${value}`) ? value : JSON.stringify(value));
  });
}

/** Whether a line is valid. One with inline tables may be a part of a list. */
function isValid(line: string): boolean {
  const lists = [`a = [${line}\n]`, `${line}\n]`, `a = [${line}`];
  return isToml(line) || (line.includes('{') && lists.some(isToml));
}

function isToml(text: string): boolean {
  try {
    return Object.keys(parse(text)).length > 0 || text.startsWith('#');
  } catch {
    // It is no correction then.
    return false;
  }
}
