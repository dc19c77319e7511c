// Finds the position of every key in a JSON text, PURE. It runs before the parser, which has no limits.
import { type Branch, Outline, type Places } from './outline.ts';
import { Scanner } from './scanner.ts';

/**
 * Returns the places up to the first mistake in `text`. Throws MortarError('bad-input') if it exceeds a limit. Unless it is a file
 * (`isFile`) it is a request, whose field may be a whole file, which is checked when it is parsed.
 */
export function jsonPlaces(text: string, { isFile = false } = {}): Places {
  const scanner = new Scanner(text);
  const outline = new Outline(text);

  function readValue(branch: Branch): void {
    scanner.skipBlank();
    if (scanner.take('[')) scanner.items(']', () => readValue(outline.addEntry(branch, scanner.offset)));
    else if (scanner.take('{')) scanner.items('}', () => readField(branch));
    else readScalar(branch);
  }

  function readScalar({ depth }: Branch): void {
    const { offset } = scanner;
    const written = scanner.quoted('"') ?? scanner.match(/[\w.+-]+/y);
    if (scanner.offset === offset) scanner.giveUp();
    else if (isFile || depth > 1) outline.check('textChars', written.length, offset);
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
