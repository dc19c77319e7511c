// The anchors of a YAML text, PURE. An alias counts against the limits as if its value were written out.
import { isRecord } from './merge-patch.ts';
import type { Branch, Outline } from './outline.ts';

export class Anchors {
  readonly #outline: Outline;
  readonly #values = new Map<string, { value: unknown; offset: number }>();
  #repeatedChars = 0;

  constructor(outline: Outline) {
    this.#outline = outline;
  }

  /** Returns `value`. It must be complete, so that nothing can contain itself. Of two anchors with one name, the later one counts. */
  keep(name: string | undefined, value: unknown, offset: number): unknown {
    if (name !== undefined && offset >= (this.#values.get(name)?.offset ?? 0))
      this.#values.set(name, { value, offset });
    return value;
  }

  /** Returns the value of the alias at `offset`, or undefined if it has no anchor. Throws as `Outline.check` does. */
  repeat(name: string, branch: Branch, offset: number): unknown {
    const value = this.#values.get(name)?.value;
    this.#count(value, branch, offset);
    return value;
  }

  #count(value: unknown, branch: Branch, offset: number): void {
    const outline = this.#outline;
    if (Array.isArray(value)) {
      for (const each of value) this.#count(each, outline.addEntry(branch, offset), offset);
    } else if (isRecord(value)) {
      for (const name in value) {
        this.#count(name, branch, offset);
        this.#count(value[name], outline.addKey(branch, name, offset), offset);
      }
    } else if (typeof value === 'string') {
      this.#repeatedChars += value.length;
      outline.check('bytes', this.#repeatedChars, offset);
    }
  }
}

/** Returns a table with the keys that `<<` adds. Its own keys take precedence, then those of earlier merges. */
export function withMerges(own: Iterable<[string, unknown]>, merged: readonly object[]): object {
  return Object.fromEntries([...merged.toReversed().flatMap(Object.entries), ...own]);
}
