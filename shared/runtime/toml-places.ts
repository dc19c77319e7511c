// Finds the position of every key in a TOML text, for errors such as "unknown key". It runs before the parser, which has no limit for keys
// and returns positions only for syntax errors.
import { type Branch, Outline, type Places } from '../lib/outline.ts';
import { Scanner } from '../lib/scanner.ts';

/** Returns the places up to the first mistake in `text`. Throws MortarError('bad-input') if it exceeds a limit. */
export function tomlPlaces(text: string): Places {
  const scanner = new Scanner(text);
  const outline = new Outline(text);

  /** Reads a bare, quoted or dotted key, and the `end` after it. */
  function readKey(table: Branch, offset: number, end: string): Branch {
    let branch = table;
    do {
      scanner.skipBlank();
      const name = scanner.quotedKey() ?? scanner.quoted("'") ?? scanner.match(/[\w-]+/y);
      // A table below an array of tables belongs to the newest element of that array.
      branch = outline.addKey(branch.entries?.at(-1) ?? branch, name, offset);
      scanner.skipBlank();
    } while (scanner.take('.'));
    if (!scanner.take(end)) scanner.giveUp();
    return branch;
  }

  function readAssignment(table: Branch): void {
    readValue(readKey(table, scanner.offset, '='));
  }

  function readValue(branch: Branch): void {
    scanner.skipBlank();
    if (scanner.take('[')) scanner.items(']', () => readValue(outline.addEntry(branch, scanner.offset)));
    else if (scanner.take('{')) scanner.items('}', () => readAssignment(branch));
    else readScalar();
  }

  function readScalar(): void {
    const { offset } = scanner;
    const written =
      scanner.quoted('"""') ?? scanner.quoted("'''") ?? scanner.quoted('"') ?? scanner.quoted("'");
    if (written !== null) outline.check('textChars', written.length, offset);
    // Another value, or the quotes with which a text of several lines may end.
    scanner.match(/[^,\]}#\n]*/y);
    if (scanner.offset === offset) scanner.giveUp();
  }

  let table = outline.root;
  for (scanner.skipBlank(); !scanner.isAtEnd(); scanner.skipBlank()) {
    const { offset } = scanner;
    if (scanner.take('[[')) table = outline.addEntry(readKey(outline.root, offset, ']]'), offset);
    else if (scanner.take('[')) table = readKey(outline.root, offset, ']');
    else readAssignment(table);
  }
  return outline;
}
