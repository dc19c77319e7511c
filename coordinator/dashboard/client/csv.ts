// Lists as CSV files for spreadsheets. The conversion is PURE.
import { formatCsv } from '../../../shared/lib/csv.ts';
import { isRecord } from '../../../shared/lib/merge-patch.ts';
import { ask } from './client.ts';
import type { Listed, Question } from './questions.ts';

/** More rows take too long to collect. */
export const mostRows = 10_000;
const rowsPerPage = 500;

/** Returns `rows` as CSV (RFC 4180). Nested fields get a column each: `space.freeBytes`. */
export function toCsv(rows: readonly object[]): string {
  const flat = rows.map((row) => new Map(fieldsOf(row, '')));
  const columns = [...new Set(flat.flatMap((row) => [...row.keys()]))];
  return formatCsv([columns, ...flat.map((row) => columns.map((column) => row.get(column) ?? ''))], '\r\n');
}

function fieldsOf(value: object, prefix: string): [string, string][] {
  return Object.entries(value).flatMap(([name, one]): [string, string][] => {
    if (isRecord(one)) return fieldsOf(one, `${prefix}${name}.`);
    return [[`${prefix}${name}`, textOf(one)]];
  });
}

function textOf(value: unknown): string {
  if (value === null || value === undefined) return '';
  if (!Array.isArray(value)) return String(value);
  return value.map((one) => (isRecord(one) ? JSON.stringify(one) : textOf(one))).join(' ');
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
