// The thin pools of a server: their data, their metadata, and the room to extend them.
import type { ThinPoolView } from '../../../api/views/thin-pool-view.ts';
import { Badge } from '../elements/badge.tsx';
import { Table } from '../elements/table.tsx';
import { barColumn, sizeColumn } from '../space/space-bar.tsx';

export function ThinPoolTable({ pools }: { pools: readonly ThinPoolView[] }) {
  return (
    <Table<ThinPoolView>
      caption="Thin pools with their usage"
      items={pools}
      keyOf={({ name }) => name}
      atOnce={25}
      columns={[
        { title: 'Thin pool', cell: ({ name }) => <code>{name}</code> },
        {
          title: 'State',
          cell: ({ mode }) => (
            <Badge tone={mode === 'writable' ? 'good' : mode === 'unknown' ? 'quiet' : 'critical'}>
              {mode}
            </Badge>
          ),
        },
        barColumn('Used', (pool) => pool),
        sizeColumn('Free', ({ freeBytes }) => freeBytes),
        sizeColumn('Size', ({ sizeBytes }) => sizeBytes),
        barColumn('Metadata', (pool) => ({
          sizeBytes: pool.metadataSizeBytes,
          freeBytes: pool.metadataFreeBytes,
        })),
        sizeColumn('Group free', ({ groupFreeBytes }) => groupFreeBytes),
      ]}
    />
  );
}
