// Lists as CSV files for spreadsheets. The conversion is PURE.
import { formatCsv } from '../../../shared/lib/csv.ts';
import type { Field } from '../../columns/field.ts';
import { exactOf, keyOf } from '../../columns/field.ts';
import { ask } from './client.ts';
import type { Listed, Question } from './questions.ts';

/** More rows take too long to collect. */
export const mostRows = 10_000;
const rowsPerPage = 500;

/** Returns `items` with the columns and values that `mortar -o csv` has. */
export function rowsOf<T>(fields: readonly Field<T>[], items: readonly T[]): Record<string, string>[] {
  return items.map((item) => Object.fromEntries(fields.map((field) => [keyOf(field), exactOf(field, item)])));
}

/** Returns `rows`, which all have the same keys, as CSV (RFC 4180). */
export function toCsv(rows: readonly object[]): string {
  return formatCsv([Object.keys(rows[0] ?? {}), ...rows.map((row) => Object.values(row))], '\r\n');
}

/** Returns the items of a list, page by page, up to 10,000. Throws a Refusal. */
export async function readAll<T>(page: (position: object) => Question<Listed<T>>): Promise<T[]> {
  const items: T[] = [];
  let cursor: string | null | undefined;
  while (cursor !== null && items.length < mostRows) {
    const answer: Listed<T> = await ask(page({ limit: rowsPerPage, cursor }));
    items.push(...answer.items);
    cursor = answer.next;
  }
  return items;
}

/** Saves `rows` as a file in the browser. */
export function save(name: string, rows: readonly object[]): void {
  const url = URL.createObjectURL(new Blob([toCsv(rows)], { type: 'text/csv' }));
  const link = document.createElement('a');
  link.href = url;
  link.download = `${name}.csv`;
  link.click();
  URL.revokeObjectURL(url);
}
