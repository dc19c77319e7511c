// What a repair has found, such as the copies of a file.
import type { Details } from '../../../../shared/model/plan/repair.ts';
import { Table } from '../elements/table.tsx';

export function DetailTables({ of = [] }: { of: readonly Details[] | undefined }) {
  return (
    <>
      {of.map(({ title, columns, rows }) => (
        <div key={title} class="guidance">
          <p>
            <strong>{title}</strong>
          </p>
          <Table
            caption={title}
            columns={columns.map((column, at) => ({ title: column, cell: (row: string[]) => row[at] }))}
            items={rows}
            atOnce={20}
          />
        </div>
      ))}
    </>
  );
}
