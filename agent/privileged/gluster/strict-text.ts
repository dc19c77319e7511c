// Strict parsers for the words and numbers in Gluster's output. Each returns the value or throws MortarError `bad-output` with the problem
// and its location. An invalid number never becomes 0 or NaN.
import { MortarError } from '../../../shared/lib/errors.ts';

/** The get-state of a pool with 1,000 volumes of 100 bricks each is about 6 MB; larger output is invalid. */
export const maxOutputCharacters = 8 * 1024 * 1024;

/** Gluster's value for an unset ID, for example the task of a volume that was never rebalanced. */
export const nullUuid = '00000000-0000-0000-0000-000000000000';

/** The start of every error for invalid output. */
export const unreadable = "Gluster's output cannot be read: ";

/** Creates an error for invalid output. `what` names the problem and its location; `cause` is the error of another parser. */
export function badOutput(what: string, cause?: unknown): MortarError {
  return new MortarError('bad-output', `${unreadable}${what}`, { cause });
}

/** Throws `output-too-large` if `text` is longer than the output of any real pool; `what` names the output. */
export function requireSize(text: string, what: string): void {
  if (text.length > maxOutputCharacters) {
    throw new MortarError(
      'output-too-large',
      `${what} has ${text.length} characters, limit ${maxOutputCharacters}`,
    );
  }
}

/** Parses a non-negative decimal integer exactly as Gluster prints it: no sign, leading zero, spaces or unit. */
export function parseCount(text: string, where: string): number {
  const value = /^(0|[1-9][0-9]{0,15})$/.test(text) ? Number(text) : Number.NaN;
  if (!Number.isSafeInteger(value)) throw badOutput(`${where} is ${quote(text)}, not a number`);
  return value;
}

/** Whether `text` is a lower-case UUID, the format that Gluster prints. */
export function isUuid(text: string): boolean {
  return /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text);
}

export function parseUuid(text: string, where: string): string {
  if (isUuid(text)) return text;
  throw badOutput(`${where} is ${quote(text)}, not a UUID`);
}

/** Parses a host name or address: no spaces, no slash. It does not have to resolve. */
export function parseHost(text: string, where: string): string {
  if (/^[^\s/\p{C}\ufffd]{1,255}$/u.test(text)) return text;
  throw badOutput(`${where} is ${quote(text)}, not a host name`);
}

/** Splits `host:/path` at the first ":/", which keeps the colons of an IPv6 address. */
export function parseBrickName(text: string, where: string): { host: string; path: string } {
  const divide = text.indexOf(':/');
  if (divide < 1) throw badOutput(`${where} is ${quote(text)}, not host:/path`);
  return { host: parseHost(text.slice(0, divide), where), path: parsePath(text.slice(divide + 1), where) };
}

/** Parses an absolute path without control characters. */
function parsePath(text: string, where: string): string {
  if (/^\/[^\p{Cc}\ufffd]*$/u.test(text)) return text;
  throw badOutput(`${where} is ${quote(text)}, not an absolute path`);
}

/** Parses the name of a volume or option, or any other word that must not be empty. */
export function parseWord(text: string, where: string): string {
  if (/^[^\s\p{C}\ufffd]+$/u.test(text)) return text;
  throw badOutput(`${where} is ${quote(text)}, not a name`);
}

/** Returns the value of `text` in `words`; an unknown word is an error. */
export function pickWord<T>(text: string, words: Readonly<Record<string, T>>, where: string): T {
  if (Object.hasOwn(words, text)) return words[text] as T;
  throw badOutput(`${where} is ${quote(text)}, expected one of ${Object.keys(words).join(', ')}`);
}

export function parseFlag(text: string, where: string): boolean {
  return pickWord(text, { '0': false, '1': true }, where);
}

/** Returns `text` in quotes for a message, truncated to 80 characters. */
export function quote(text: string): string {
  return JSON.stringify(text.length > 80 ? `${text.slice(0, 80)}…` : text);
}
