// What a plan destroys: the copies that remain, the programs that use it, and what exists only there.
import type { Stake } from '../../../../shared/model/plan/stake.ts';
import { Table } from '../elements/table.tsx';

/** Empty if no copy, no writer and no loss is named. */
export function Stakes({ of: all = [] }: { of: readonly Stake[] | undefined }) {
  const of = all.filter(
    ({ survivors, writers, losses }) => survivors.length + writers.length + losses.length > 0,
  );
  if (of.length === 0) return null;
  return (
    <div class="stakes">
      <Table
        caption="At stake"
        items={of}
        atOnce={10}
        columns={[
          { title: 'At stake', cell: ({ subject }) => <span class="long">{subject}</span> },
          { title: 'Remains on', cell: ({ survivors }) => <Names of={survivors} /> },
          ...(of.some(({ writers }) => writers.length > 0)
            ? [{ title: 'In use by', cell: ({ writers }: Stake) => <Names of={writers} /> }]
            : []),
          {
            title: 'Loss of data',
            cell: ({ losses }) => <Names of={losses.map(({ name }) => name)} isLost />,
          },
        ]}
      />
    </div>
  );
}

function Names({ of, isLost = false }: { of: readonly string[]; isLost?: boolean }) {
  if (of.length === 0) return <>none</>;
  return <span class={isLost ? 'long lacking' : 'long'}>{of.join(', ')}</span>;
}
