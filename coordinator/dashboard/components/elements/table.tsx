// A table. Its `fields` are those of the command, and its `columns` follow them.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useFilters } from '../../client/route.ts';
import { Nothing } from './answered.tsx';
import type { Column, FieldChoice } from './field-column.tsx';
import { columnsOf } from './field-column.tsx';
import { Section } from './headings.tsx';

interface Props<T> extends FieldChoice<T> {
  /** Describes the table for screen readers. */
  readonly caption: string;
  /** Whether the table is a section of its own, with the caption as its title. */
  readonly isSection?: boolean;
  readonly columns?: readonly Column<T>[];
  /** The buttons of a row. */
  readonly action?: Column<T>['cell'];
  readonly items: readonly T[];
  /** Shown instead of a table without items. Without it, such a table is left out. */
  readonly nothing?: ComponentChildren;
  /** For rows with buttons, or that change their places. Default: the position. */
  readonly keyOf?: (item: T) => string;
  /** The number of rows before "show more". Default: all. */
  readonly atOnce?: number;
  /** The current order of a sortable list. */
  readonly order?: string;
}

export function Table<T>(props: Props<T>) {
  const { caption, isSection, items, nothing } = props;
  if (items.length === 0) return nothing === undefined ? null : <Nothing>{nothing}</Nothing>;
  const rows = <Rows {...props} />;
  return isSection ? <Section title={caption}>{rows}</Section> : rows;
}

function Rows<T>({
  caption,
  columns: own = [],
  action,
  items,
  keyOf,
  atOnce = items.length,
  order,
  ...choice
}: Props<T>) {
  const [more, setMore] = useState(0);
  const columns = [
    ...columnsOf(choice, items),
    ...own,
    ...(action ? [{ title: 'Action', cell: action }] : []),
  ];
  const shown = atOnce + more;
  return (
    <>
      <div class="table">
        <table>
          <caption class="unseen">{caption}</caption>
          <thead>
            <tr>
              {columns.map((column) => (
                <th
                  key={column.title}
                  scope="col"
                  class={classOf(column)}
                  aria-sort={order !== undefined && column.order === order ? 'ascending' : undefined}
                >
                  {order === undefined || column.order === undefined ? (
                    column.title
                  ) : (
                    <SortButton order={column.order}>{column.title}</SortButton>
                  )}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {items.slice(0, shown).map((item, index) => (
              <tr key={keyOf?.(item) ?? index}>
                {columns.map((column) => (
                  <td key={column.title} class={classOf(column)}>
                    {column.cell(item)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {items.length > shown && (
        <p class="actions">
          <button type="button" onClick={() => setMore(more + 100)}>
            Show {Math.min(100, items.length - shown)} more
          </button>
        </p>
      )}
    </>
  );
}

/** The order is in the URL, and the server applies it. */
function SortButton({ order, children }: { order: string; children: string }) {
  const [, change] = useFilters();
  return (
    <button type="button" class="sort" onClick={() => change({ order })}>
      {children}
    </button>
  );
}

function classOf<T>({ isNumber, isExtra }: Column<T>): string {
  return `${isNumber ? 'number' : ''} ${isExtra ? 'extra' : ''}`.trim();
}
