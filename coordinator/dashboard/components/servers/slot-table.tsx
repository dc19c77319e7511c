// The slots of a server: free space, the part that Gluster reserves, and planned bricks.
import type { SlotView } from '../../../api/views/slot-view.ts';
import { slotFields } from '../../../columns/places.ts';
import { linkTo } from '../../client/route.ts';
import { Badge } from '../elements/badge.tsx';
import type { Column } from '../elements/field-column.tsx';
import { Size } from '../elements/quantities.tsx';
import { Table } from '../elements/table.tsx';

const plannedColumn: Column<SlotView> = {
  title: 'Planned',
  isExtra: true,
  cell: ({ planned }) => <Planned bricks={planned} />,
};

export function SlotTable({ slots }: { slots: readonly SlotView[] }) {
  return (
    <Table
      caption="Slots with their usage"
      items={slots}
      nothing="No slots. Add a blank disk below, or declare a mounted one in cluster.toml."
      atOnce={25}
      fields={slotFields}
      looks={{ server: false, slot: { cell: (slot) => <SlotName slot={slot} /> }, tags: false }}
      onPhone={['free']}
      isExplained
      columns={slots.some(({ planned }) => planned.length > 0) ? [plannedColumn] : []}
    />
  );
}

function SlotName({ slot: { path, tags, thinPool } }: { slot: SlotView }) {
  return (
    <>
      <code>{path}</code> {thinPool && <Badge tone="quiet">in {thinPool.name}</Badge>}
      {tags.map((tag) => (
        <Badge key={tag} tone="quiet">
          {tag}
        </Badge>
      ))}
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
