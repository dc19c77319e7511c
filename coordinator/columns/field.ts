// A column of a list, PURE. It is declared once, and serves the tables, CSV files, sorting and filters of the command and the page.
import type { Standing } from '../api/views/standing.ts';
import { type KindName, kinds, type Value } from './kinds.ts';
import { bar, outOf } from './wording.ts';

/** How a column fits into a narrow terminal. */
export interface Layout {
  readonly title: string;
  /** Whether the column contains sentences. A sentence that does not fit moves below its row. */
  readonly isText?: boolean;
  /** Whether names may be shortened in the middle if the table is too wide. */
  readonly canShrink?: boolean;
  /** Whether the column may be dropped if the table is too wide. The last one is dropped first. */
  readonly canDrop?: boolean;
  /** Whether the column is a detail, shown only if the width is unlimited. */
  readonly isWide?: boolean;
}

export interface Field<Item> extends Layout {
  /** The name in options and CSV, if the title does not give it. */
  readonly key?: string;
  /** Whether the command shows it only with `--columns`. The page always does. */
  readonly isOptional?: true;
  /** On a terminal and on the page, the column is left out if all items have this text. */
  readonly usual?: string;
  /** The exact value: for sorting, filters and programs. */
  readonly value: (item: Item) => Value;
  /** The kind of a number; without it the value is text. */
  readonly kind?: KindName;
  /** The value for people, if its kind does not say it all. */
  readonly text?: (item: Item) => string;
  /** For a state, which the page shows as a badge. */
  readonly standing?: (item: Item) => Standing | null;
  /** For the kind `share`. */
  readonly parts?: (item: Item) => Parts;
  /** The size of which `value` is a part, so that users can compare it with a percentage. */
  readonly whole?: (item: Item) => number | null;
  /** All possible values of a text. A filter refuses others, because an empty list for a misspelt word would look like a fact. */
  readonly words?: readonly string[];
  /** What people see instead of a word. A filter accepts both. */
  readonly shown?: Readonly<Record<string, string>>;
  /** Whether `words` are in ascending order, for sorting and comparisons. */
  readonly isRanked?: true;
  /** What the text is the name of. The coordinator knows all of them, and the list perhaps only some. The list has all names of the kind `item`. */
  readonly names?: NamedThing | 'item';
}

export type NamedThing = 'volume' | 'server' | 'code' | 'subject';

export type Parts = readonly [part: number | undefined, whole: number | undefined, unknown?: number];

/** Returns the name of a column in options and CSV: `bricks-up` for `BRICKS UP`. */
export function keyOf({ key, title }: Pick<Field<never>, 'key' | 'title'>): string {
  return key ?? title.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-');
}

/** The column of free space, which a filter can compare with a percentage of the size. */
export const freeField: Field<{ readonly freeBytes: number | null; readonly sizeBytes: number | null }> = {
  title: 'FREE',
  kind: 'bytes',
  value: ({ freeBytes }) => freeBytes,
  whole: ({ sizeBytes }) => sizeBytes,
};

/** Returns a column with the used percentage as a bar. */
export function usageField<Item>(title: string, freePercentOf: (item: Item) => number | null): Field<Item> {
  const value = (item: Item) => {
    const free = freePercentOf(item);
    return free === null ? null : 100 - free;
  };
  return { title, kind: 'usage', value, text: (item) => bar(freePercentOf(item)) };
}

/** Returns a column such as `2/3`, whose value is the percentage. */
export function shareField<Item>(title: string, partOf: (item: Item) => Parts): Field<Item> {
  const value = (item: Item) => {
    const [part, whole] = partOf(item);
    return part === undefined || !whole ? null : (100 * part) / whole;
  };
  return { title, kind: 'share', value, parts: partOf, text: (item) => outOf(...partOf(item)) };
}

/** Returns the column of a state. Programs get its word alone, and people also its notes. */
export function stateField<Item extends { readonly standing: Standing }>(
  words: readonly string[],
): Field<Item> {
  return {
    title: 'STATE',
    words,
    standing: ({ standing }) => standing,
    value: ({ standing }) => standing.word,
    text: ({ standing }) => labelOf(standing),
  };
}

/** Returns `online (maintenance, 1 warning)`. */
export function labelOf({ word, notes }: Standing): string {
  return notes.length === 0 ? word : `${word} (${notes.join(', ')})`;
}

/** Returns `fields` without those that have their usual text in all `items`. */
export function unusualFields<Item>(fields: readonly Field<Item>[], items: readonly Item[]): Field<Item>[] {
  return fields.filter(
    (field) => field.usual === undefined || items.some((item) => textOf(field, item) !== field.usual),
  );
}

/** Returns what a table shows of `item`. */
export function textOf<Item>(field: Field<Item>, item: Item): string {
  if (field.text !== undefined) return field.text(item);
  const value = field.value(item);
  if (value === null) return field.kind === undefined ? '-' : kinds[field.kind].none;
  if (typeof value !== 'number') return field.shown?.[value] ?? value;
  return field.kind === undefined ? String(value) : kinds[field.kind].show(value);
}

/** Returns what CSV has of `item`: sizes in bytes, durations in seconds, times in ISO 8601. */
export function exactOf<Item>(field: Field<Item>, item: Item): string {
  if (field.kind === 'share') return textOf(field, item);
  const value = field.value(item);
  if (typeof value !== 'number') return value ?? '';
  return field.kind === undefined ? String(value) : kinds[field.kind].write(value);
}
