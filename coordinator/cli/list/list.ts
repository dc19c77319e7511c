// Lists, PURE: their columns are declared once, and serve tables, CSV, names, sorting and filters alike.
import { formatCsv } from '../../../shared/lib/csv.ts';
import { unbroken } from '../fold.ts';
import { type Column, renderTable } from '../table.ts';
import { bar, outOf } from '../wording.ts';
import { type KindName, kinds, type Value } from './kinds.ts';

export interface Field<Item> extends Omit<Column, 'align'> {
  /** The name in options and CSV, if the title does not give it. */
  readonly key?: string;
  /** On a terminal, the column is left out if all items have this value. */
  readonly usual?: string;
  /** The exact value: for sorting, filters and programs. */
  readonly value: (item: Item) => Value;
  /** The kind of a number; without it the value is text. */
  readonly kind?: KindName;
  /** The value for people, if its kind does not say it all. */
  readonly text?: (item: Item) => string;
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

export interface List<Item> {
  /** The first one identifies an item, unless `name` does. */
  readonly fields: readonly Field<Item>[];
  readonly name?: (item: Item) => string;
  /** The order of tables, as for `--sort`. Without it, the order of the API. */
  readonly sort?: string;
  /** For logs, which the API returns with the newest entry first: tables have it last. */
  readonly isLog?: true;
  /** The text for a list without items. */
  readonly empty: string;
  /** Text for people below the table. */
  readonly footer?: string;
  /** Lines for people about the items of the table, right below it. */
  readonly notes?: (items: readonly Item[]) => string;
  /** Whether the list is also empty while the volumes cannot be read. */
  readonly needsVolumes?: true;
}

/** Returns the table of `items`, reduced to `width` unless that is null. */
export function renderList<Item>(
  { fields: all, empty }: Pick<List<Item>, 'fields' | 'empty'>,
  items: readonly Item[],
  width: number | null,
  hasHead = true,
): string {
  if (items.length === 0) return empty;
  const fields = all.filter(
    ({ usual, value }) =>
      width === null || usual === undefined || items.some((item) => value(item) !== usual),
  );
  const columns = fields.map(({ kind, ...field }): Column => {
    const align = kind === undefined ? undefined : (kinds[kind] as { align?: 'right' }).align;
    return align === undefined ? field : { ...field, align };
  });
  const rows = items.map((item) => fields.map((field) => textOf(field, item)));
  const table = renderTable(columns, rows, width);
  return hasHead ? table : table.slice(table.indexOf('\n') + 1);
}

/** Returns how to see the columns that a terminal never shows, if they have values. */
export function adviseWide<Item>(fields: readonly Field<Item>[], items: readonly Item[]): string {
  return fields
    .filter(({ isWide, value }) => isWide === true && items.some((item) => value(item) !== null))
    .map(({ title }) => `To show the ${title.toLowerCase()}, add: ${unbroken('-o wide')}\n`)
    .join('');
}

/** Returns `items` as comma-separated values (RFC 4180): numbers exact, sizes in bytes, durations in seconds, times in ISO 8601. */
export function writeCsv<Item>(
  { fields }: Pick<List<Item>, 'fields'>,
  items: readonly Item[],
  hasHead: boolean,
): string {
  const rows = items.map((item) => fields.map((field) => exactOf(field, item)));
  return formatCsv(hasHead ? [fields.map(keyOf), ...rows] : rows, '\n');
}

/** Returns the name of each item on a line of its own. */
export function writeNames<Item>({ fields, name }: List<Item>, items: readonly Item[]): string {
  const nameOf = name ?? ((item: Item) => String(fields[0]?.value(item) ?? ''));
  return items.map((item) => `${nameOf(item)}\n`).join('');
}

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
  return { title, kind: 'percent', value, text: (item) => bar(freePercentOf(item)) };
}

/** Returns a column such as `2/3`, whose value is the percentage. */
export function shareField<Item>(
  title: string,
  partOf: (item: Item) => readonly [part: number | undefined, whole: number | undefined],
): Field<Item> {
  const value = (item: Item) => {
    const [part, whole] = partOf(item);
    return part === undefined || !whole ? null : (100 * part) / whole;
  };
  return { title, kind: 'share', value, text: (item) => outOf(...partOf(item)) };
}

/** Returns what a table shows of `item`. */
export function textOf<Item>(field: Field<Item>, item: Item): string {
  if (field.text !== undefined) return field.text(item);
  const value = field.value(item);
  if (value === null) return field.kind === undefined ? '-' : kinds[field.kind].none;
  if (typeof value !== 'number') return field.shown?.[value] ?? value;
  return field.kind === undefined ? String(value) : kinds[field.kind].show(value);
}

function exactOf<Item>(field: Field<Item>, item: Item): string {
  if (field.kind === 'share') return textOf(field, item);
  const value = field.value(item);
  if (typeof value !== 'number') return value ?? '';
  return field.kind === undefined ? String(value) : kinds[field.kind].write(value);
}
