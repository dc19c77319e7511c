// The slots of a server: free space, the part that Gluster reserves, and planned bricks.
import type { SlotView } from '../../../api/views/slot-view.ts';
import { linkTo } from '../../client/route.ts';
import { Badge } from '../elements/badge.tsx';
import { Size } from '../elements/quantities.tsx';
import { type Column, Table } from '../elements/table.tsx';
import { barColumn, sizeColumn } from '../space/space-bar.tsx';

const plannedColumn: Column<SlotView> = {
  title: 'Planned',
  isExtra: true,
  cell: ({ planned }) => <Planned bricks={planned} />,
};

export function SlotTable({ slots }: { slots: readonly SlotView[] }) {
  return (
    <Table<SlotView>
      caption="Slots with their usage"
      items={slots}
      nothing="No slots. Add a blank disk below, or declare a mounted one in cluster.toml."
      keyOf={({ path }) => path}
      atOnce={25}
      columns={[
        { title: 'Slot', cell: (slot) => <SlotName slot={slot} /> },
        {
          title: 'Device',
          isExtra: true,
          cell: ({ device, disk }) => <code>{device ?? disk?.device ?? '–'}</code>,
        },
        { title: 'Serial', isExtra: true, cell: ({ serials }) => serials.join(', ') || '–' },
        barColumn('Used', (slot) => slot),
        sizeColumn('Free', ({ freeBytes }) => freeBytes),
        sizeColumn('Size', ({ sizeBytes }) => sizeBytes),
        {
          title: 'Reserved',
          isNumber: true,
          isExtra: true,
          cell: ({ reservedBytes }) => (reservedBytes === 0 ? '' : <Size bytes={reservedBytes} />),
        },
        ...(slots.some(({ planned }) => planned.length > 0) ? [plannedColumn] : []),
        { title: 'Used by', cell: ({ bricks }) => <Volumes of={bricks} /> },
      ]}
    />
  );
}

function SlotName({ slot: { path, tags, problem, disk, thinPool } }: { slot: SlotView }) {
  return (
    <>
      <code>{path}</code> {disk?.state === 'blank' && problem === null && <Badge tone="quiet">blank</Badge>}
      {thinPool && <Badge tone="quiet">in {thinPool.name}</Badge>}
      {tags.map((tag) => (
        <Badge key={tag} tone="quiet">
          {tag}
        </Badge>
      ))}
      {problem !== null && <p class="refusal">{problem.sentence}</p>}
    </>
  );
}

function Planned({ bricks }: { bricks: SlotView['planned'] }) {
  return (
    <>
      {bricks.map(({ volume, bytes, isProposal }) => (
        <div key={volume}>
          New brick of <a href={linkTo('volumes', volume)}>{volume}</a>
          {isProposal && ', if approved'}. Expected usage: <Size bytes={bytes} /> (considered when placing
          other bricks).
        </div>
      ))}
    </>
  );
}

function Volumes({ of }: { of: SlotView['bricks'] }) {
  return (
    <>
      {[...new Set(of.map(({ volume }) => volume))].map((volume) => (
        <div key={volume}>
          <a href={linkTo('volumes', volume)}>{volume}</a>
        </div>
      ))}
    </>
  );
}
