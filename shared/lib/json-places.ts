// Finds the position of every key in a JSON text, PURE. It runs before the parser, which has no limits.
import { type Branch, Outline, type Places } from './outline.ts';
import { Scanner } from './scanner.ts';

/** Returns the places up to the first mistake in `text`. Throws MortarError('bad-input') if it exceeds a limit. */
export function jsonPlaces(text: string): Places {
  const scanner = new Scanner(text);
  const outline = new Outline(text);

  function readValue(branch: Branch): void {
    scanner.skipBlank();
    if (scanner.take('[')) scanner.items(']', () => readValue(outline.addEntry(branch, scanner.offset)));
    else if (scanner.take('{')) scanner.items('}', () => readField(branch));
    else if (scanner.quoted('"') === null && scanner.match(/[\w.+-]+/y) === '') scanner.giveUp();
  }

  function readField(table: Branch): void {
    const { offset } = scanner;
    const name = scanner.quotedKey();
    if (name === null || scanner.match(/\s*:/y) === '') scanner.giveUp();
    else readValue(outline.addKey(table, name, offset));
  }

  readValue(outline.root);
  return outline;
}
