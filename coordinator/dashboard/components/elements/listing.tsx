// A list with pages. The server applies the filters, and only one page is loaded at a time.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Field } from '../../../columns/field.ts';
import { readAll, rowsOf } from '../../client/csv.ts';
import type { Filters, Listed, Question } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { CsvButton } from '../forms/action.tsx';
import { Answered, Nothing } from './answered.tsx';

interface Props<T> {
  /** Returns the request for a page with these filters, which include `cursor`. */
  readonly question: (filters: Filters) => Question<Listed<T>>;
  readonly filters?: Filters;
  /** Shown if there are no matching items. */
  readonly nothing: ComponentChildren;
  /** The name and the columns of the CSV file with all pages. Without them, the list has no such button. */
  readonly file?: readonly [name: string, fields: readonly Field<T>[]];
  /** The filters of that file, if they differ. */
  readonly fileFilters?: Filters;
  readonly children: (items: readonly T[], at: number) => ComponentChildren;
}

/** One page of a list, with links to the next and previous ones. Pass the filters as `key`, so a new filter starts at the first page. */
export function Listing<T extends object>({
  question,
  filters = {},
  nothing,
  file,
  fileFilters = filters,
  children,
}: Props<T>) {
  const [cursors, setCursors] = useState<readonly string[]>([]);
  const answer = useAnswer(question({ ...filters, cursor: cursors.at(-1) }));
  return (
    <Answered to={answer}>
      {(page, at) => (
        <>
          {page.items.length > 0 ? (
            children(page.items, at)
          ) : (
            <Nothing>
              {page.next === null ? nothing : 'No matches so far. Older entries follow on the next page.'}
            </Nothing>
          )}
          {file !== undefined && page.items.length > 0 && (
            <p class="export">
              <CsvButton
                name={file[0]}
                rows={async () =>
                  rowsOf(file[1], await readAll((position) => question({ ...fileFilters, ...position })))
                }
              />
            </p>
          )}
          {(cursors.length > 0 || page.next !== null) && (
            <nav class="pages" aria-label="Pages">
              <button
                type="button"
                disabled={cursors.length === 0}
                onClick={() => setCursors(cursors.slice(0, -1))}
              >
                Previous
              </button>
              <span>Page {cursors.length + 1}</span>
              <button
                type="button"
                disabled={page.next === null}
                onClick={() => page.next !== null && setCursors([...cursors, page.next])}
              >
                Next
              </button>
            </nav>
          )}
        </>
      )}
    </Answered>
  );
}
