// Plain text tables, PURE. If a table is too wide, it first drops empty columns, then moves sentences below their row, then drops optional
// columns, and finally shortens names in the middle. Without a terminal, each row is one complete line, for other programs.

import widthOf from 'fast-string-width';
import type { Layout } from '../columns/field.ts';
import { fold } from './fold.ts';

export interface Column extends Layout {
  /** For numbers. */
  readonly align?: 'right';
}

interface Filled extends Column {
  readonly cells: readonly string[];
  readonly width: number;
}

const gap = '  ';
/** For sentences below a row. */
const indent = '    ';
/** Shorter names could not be distinguished, and not even a short sentence would fit. */
const minWidth = 14;

/** Returns the table as text. `width` is the width of the terminal, or null for no limit. */
export function renderTable(
  columns: readonly Column[],
  rows: readonly (readonly string[])[],
  width: number | null,
): string {
  const filled = columns.flatMap((column, index): Filled[] => {
    if (column.isWide === true && width !== null) return [];
    const cells = rows.map((row) => printable(row[index] ?? ''));
    const longest = cells.reduce((most, cell) => Math.max(most, widthOf(cell)), column.title.length);
    return [{ ...column, cells, width: longest }];
  });
  const fitting = width === null ? filled : fitInto(filled, width);
  const head = renderRow(fitting, ({ title }) => title);
  const lines = rows.map((_, index) => {
    const below = fitting.filter((column) => isBelow(column, index)).map(({ cells }) => cells[index]);
    const row = renderRow(fitting, (column) => (isBelow(column, index) ? '' : (column.cells[index] ?? '')));
    return row + below.map((text) => `${fold(indent + text, width)}\n`).join('');
  });
  return head + lines.join('');
}

/** Replaces control characters in external text, because they could move the cursor, change settings of the terminal or reverse a text. */
export function printable(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what it takes out
  return text.replace(/[\u0000-\u001f\u007f-\u009f\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, '?');
}

/** Does the same for each line of `text`. */
export function printableLines(text: string): string {
  return text.split('\n').map(printable).join('\n');
}

/** Returns the columns to show, reduced to `width`. */
function fitInto(columns: readonly Filled[], width: number): readonly Filled[] {
  const excess = totalOf(columns) - width;
  if (excess <= 0) return columns;
  const silent = columns.findIndex(({ cells }) => cells.every((cell) => cell === '-' || cell === ''));
  if (silent >= 0 && columns.length > 1) return fitInto(columns.toSpliced(silent, 1), width);
  const text = columns.findLastIndex((column) => column.isText === true && column.width > leastOf(column));
  if (text >= 0) return fitInto(narrow(columns, text, excess), width);
  const spare = columns.findLastIndex(({ canDrop }) => canDrop === true);
  if (spare >= 0) return fitInto(columns.toSpliced(spare, 1), width);
  const longest = Math.max(...columns.filter(canGive).map((column) => column.width));
  const name = columns.findIndex((column) => canGive(column) && column.width === longest);
  return name < 0 ? columns : fitInto(narrow(columns, name, excess), width);
}

function narrow(columns: readonly Filled[], index: number, excess: number): readonly Filled[] {
  return columns.map((column, each) =>
    each === index ? { ...column, width: Math.max(leastOf(column), column.width - excess) } : column,
  );
}

function canGive(column: Filled): boolean {
  return column.canShrink === true && column.width > leastOf(column);
}

function leastOf({ title }: Column): number {
  return Math.max(minWidth, title.length);
}

function isBelow({ isText, cells, width }: Filled, row: number): boolean {
  return isText === true && widthOf(cells[row] ?? '') > width;
}

function totalOf(columns: readonly Filled[]): number {
  return columns.reduce((sum, { width }) => sum + width, 0) + gap.length * (columns.length - 1);
}

function renderRow(columns: readonly Filled[], textOf: (column: Filled) => string): string {
  const cells = columns.map((column) => {
    const text = cut(textOf(column), column.width);
    const blank = ' '.repeat(column.width - widthOf(text));
    return column.align === 'right' ? blank + text : text + blank;
  });
  return `${cells.join(gap).trimEnd()}\n`;
}

/** Keeps the beginning and the end, which distinguish most names. */
function cut(text: string, width: number): string {
  if (widthOf(text) <= width) return text;
  const letters = Array.from(new Intl.Segmenter().segment(text), ({ segment }) => segment);
  const end = leading(letters.toReversed(), Math.floor((width - 1) / 2))
    .reverse()
    .join('');
  return `${leading(letters, width - 1 - widthOf(end)).join('')}…${end}`;
}

function leading(letters: readonly string[], width: number): string[] {
  let used = 0;
  return letters.filter((letter) => {
    used += widthOf(letter);
    return used <= width;
  });
}
