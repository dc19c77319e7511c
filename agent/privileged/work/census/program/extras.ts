// The digest of what a census compares besides owner, mode and size: extended attributes, and the target of a link or the number of a
// device. Lists of version 0.2 are compared with newer ones, so its text and its hash must not change: `[0, (b'user.tag', b'a')]`.
import { closeSync } from 'node:fs';
import { type Entry, noAttributes } from '../../../brick/entry.ts';
import { attributeOf, openAt, pathOnly, statusAt, unlessGone } from '../../../brick/system-calls.ts';
import { shortBlake2b } from './short-blake2b.ts';

const ofPlainEntry = shortBlake2b(['[0]']);
const sha256Digits = 64;
const escapes: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\r': '\\r', '\\': '\\\\' };

/** Null if a client has taken the entry away meanwhile. */
export function extrasOf(entry: Entry): string | null {
  const { attributes, target, status } = entry;
  if (attributes === noAttributes && target === null && status.device === 0) return ofPlainEntry;
  const names = Object.keys(attributes)
    .filter((name) => !name.startsWith('trusted.'))
    .sort();
  if (names.length === 0 && target === null && status.device === 0) return ofPlainEntry;
  if (names.every((name) => attributes[name]?.length !== sha256Digits))
    return shortBlake2b(textOf(entry, names, (name) => attributes[name] ?? null));
  // The reader may have replaced a long value by its digest.
  const file = unlessGone(() => openAt(entry.directory, entry.name, pathOnly));
  if (file === null) return null;
  try {
    if (statusAt(file, '').inode !== status.inode) return null;
    return shortBlake2b(textOf(entry, names, (name) => attributeOf(file, name)));
  } finally {
    closeSync(file);
  }
}

function* textOf(
  { target, status }: Entry,
  names: readonly string[],
  hexOf: (name: string) => string | null,
): Generator<string> {
  yield `[${target === null ? status.device : quoted(target)}`;
  for (const name of names) {
    const hex = hexOf(name);
    if (hex !== null) yield `, (${quoted(name)}, ${quoted(Buffer.from(hex, 'hex').toString('latin1'))})`;
  }
  yield ']';
}

function quoted(letters: string): string {
  const quote = letters.includes("'") && !letters.includes('"') ? '"' : "'";
  const escaped = letters.replace(
    /[^ -[\]-~]/g,
    (letter) => escapes[letter] ?? `\\x${letter.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
  return `b${quote}${escaped.replaceAll(quote, `\\${quote}`)}${quote}`;
}
