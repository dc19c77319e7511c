// Shows the columns that the page shares with the command, each by its kind.
import type { ComponentChildren } from 'preact';
import type { Field } from '../../../columns/field.ts';
import { keyOf, textOf, unusualFields } from '../../../columns/field.ts';
import { Used } from '../space/space-bar.tsx';
import { State } from './badge.tsx';
import { Ago, OutOf, Size } from './quantities.tsx';
import { Linked, Path } from './text.tsx';

export interface Column<T> {
  readonly title: string;
  readonly cell: (item: T) => ComponentChildren;
  /** Aligns the column to the right. */
  readonly isNumber?: boolean;
  /** Hides it on phones, because the screen of the item shows the same data. */
  readonly isExtra?: boolean;
  /** The order of the list when the title is selected. Without it, the column cannot be sorted. */
  readonly order?: string;
}

/** Columns are named by their keys, as in `--columns`. */
export interface FieldChoice<T> {
  readonly fields?: readonly Field<T>[];
  /** What differs from the usual look of a field, or false to leave it out. */
  readonly looks?: Readonly<Record<string, Partial<Column<T>> | false>>;
  /** What phones show besides the first column and the state. */
  readonly onPhone?: readonly string[];
  /** Whether states have their age and reason. */
  readonly isExplained?: boolean;
}

export function columnsOf<T>(
  { fields = [], looks = {}, onPhone = [], isExplained = false }: FieldChoice<T>,
  items: readonly T[],
): Column<T>[] {
  const shown = unusualFields(fields, items).filter(
    (field) => looks[keyOf(field)] !== false && !field.isWide,
  );
  return shown.map((field, index) => ({
    title: field.title
      .replace(/(?<=.)[A-Z]+/g, (rest) => rest.toLowerCase())
      .replace(/\b(cpu|id|iops|pid|smart)\b/i, (word) => word.toUpperCase()),
    cell: (item) => cellOf(field, item, isExplained),
    isNumber: field.kind !== undefined && field.kind !== 'time',
    isExtra: index > 0 && field.standing === undefined && !onPhone.includes(keyOf(field)),
    ...looks[keyOf(field)],
  }));
}

function cellOf<T>(field: Field<T>, item: T, isExplained: boolean): ComponentChildren {
  const { kind, names, standing, parts } = field;
  const value = field.value(item);
  const number = typeof value === 'number' ? value : null;
  if (parts !== undefined && !parts(item)[2]) return <OutOf part={parts(item)[0]} total={parts(item)[1]} />;
  if (value === null) return field.isText ? null : <Size bytes={null} />;
  if (standing !== undefined) return <State of={standing(item)} isExplained={isExplained} />;
  if (kind === 'usage') return <Used freePercent={100 - (number ?? 0)} />;
  if (kind === 'time') return <Ago at={number} />;
  if (kind === 'bytes' && field.text === undefined) return <Size bytes={number} />;
  const text = textOf(field, item);
  if (kind !== undefined) return <span class="quantity">{text}</span>;
  const isLinked = field.isText || names === 'server' || names === 'volume';
  if (!isLinked && /^([^\s/]+:)?\/[^/]/.test(text)) return <Path of={text} />;
  return <span class={field.isText ? 'long' : 'name'}>{isLinked ? <Linked text={text} /> : text}</span>;
}
