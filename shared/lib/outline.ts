// The keys and list entries of a text with their positions, PURE. TOML, JSON and YAML are all entered here before their values are built,
// so this is the one place that enforces the limits of their structure.
import { MortarError } from './errors.ts';
import { inputLimits } from './input-limits.ts';
import { pathOf } from './json-pointer.ts';

/** Both count from 1. Columns are UTF-16 code units, as in editors. */
export interface Place {
  readonly line: number;
  readonly column: number;
}

export interface Places {
  /** Returns the start of the key or list entry at a JSON pointer. */
  get(pointer: string): Place | undefined;
}

/** A key or a list entry. */
export interface Branch extends Place {
  readonly depth: number;
  readonly keyChars: number;
  keys: Map<string, Branch> | null;
  entries: Branch[] | null;
}

const excesses = {
  depth: 'levels of tables and lists',
  keys: 'keys',
  entries: 'list entries',
  width: 'entries in one list',
  keyChars: 'characters in a key',
  prefixChars: 'characters in the keys above this one',
  textChars: 'characters in one value',
  bytes: 'characters that aliases repeat',
} as const;

export function placesBelow(root: Branch): Places {
  return {
    get: (pointer) =>
      pathOf(pointer).reduce<Branch | undefined>(
        (branch, name) => branch?.keys?.get(name) ?? branch?.entries?.[Number(name)],
        root,
      ),
  };
}

export class Outline implements Places {
  readonly root: Branch = { line: 1, column: 1, depth: 0, keyChars: 0, keys: null, entries: null };
  readonly #text: string;
  #keys = 0;
  #entries = 0;
  #offset = 0;
  #line = 1;
  #lineStart = 0;

  constructor(text: string) {
    this.#text = text;
  }

  get(pointer: string): Place | undefined {
    return placesBelow(this.root).get(pointer);
  }

  /** Returns the key `name` of `table`, whose first occurrence counts. Throws as `check` does. */
  addKey(table: Branch, name: string, offset: number): Branch {
    table.keys ??= new Map();
    const known = table.keys.get(name);
    if (known !== undefined) return known;
    this.check('keys', ++this.#keys, offset);
    const key = this.#below(table, name, offset);
    table.keys.set(name, key);
    return key;
  }

  /** Returns a new last entry of `list`. Throws as `check` does. */
  addEntry(list: Branch, offset: number): Branch {
    const entry = this.#below(list, '', offset);
    this.check('entries', ++this.#entries, offset);
    if (list.entries === null) list.entries = [entry];
    else this.check('width', list.entries.push(entry), offset);
    return entry;
  }

  /** Throws MortarError('bad-input') with the line of `offset` if `count` exceeds the limit. */
  check(limit: keyof typeof excesses, count: number, offset: number): void {
    if (count <= inputLimits[limit]) return;
    const { line, column } = this.placeAt(offset);
    const excess = `over the limit of ${inputLimits[limit]} ${excesses[limit]}`;
    throw new MortarError('bad-input', `line ${line}, column ${column}: ${excess}`);
  }

  /** Only moves forward, so the lines are counted once. An earlier offset gets the last place again. */
  placeAt(offset: number): Place {
    for (; this.#offset < offset; this.#offset += 1) {
      if (this.#text[this.#offset] !== '\n') continue;
      this.#line += 1;
      this.#lineStart = this.#offset + 1;
    }
    return { line: this.#line, column: this.#offset - this.#lineStart + 1 };
  }

  #below(parent: Branch, name: string, offset: number): Branch {
    const depth = parent.depth + 1;
    const keyChars = parent.keyChars + name.length;
    this.check('depth', depth, offset);
    this.check('keyChars', name.length, offset);
    this.check('prefixChars', parent.keyChars, offset);
    const { line, column } = this.placeAt(offset);
    return { line, column, depth, keyChars, keys: null, entries: null };
  }
}
