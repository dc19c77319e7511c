// Lists for the terminal, PURE: as tables, CSV or names.
import { formatCsv } from '../../../shared/lib/csv.ts';
import type { Field } from '../../columns/field.ts';
import { exactOf, keyOf, textOf, unusualFields } from '../../columns/field.ts';
import { kinds } from '../../columns/kinds.ts';
import { unbroken } from '../fold.ts';
import { type Column, renderTable } from '../table.ts';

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
  const fields = (width === null ? all : unusualFields(all, items)).filter(({ isOptional }) => !isOptional);
  const columns = fields.map(({ kind, ...field }): Column => {
    const { usual, value } = field;
    // No other column says that a volume is degraded.
    if (usual !== undefined && items.some((item) => (value(item) ?? '-') !== usual)) field.canDrop = false;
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
