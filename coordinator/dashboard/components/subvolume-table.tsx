// The subvolumes of a volume with their bricks.
import { counted } from '../../../shared/lib/counted.ts';
import type { SubvolumeView } from '../../api/views/volume-view.ts';
import { linkTo } from '../client/route.ts';
import { Badge } from './badge.tsx';
import { Size } from './quantities.tsx';
import { FreePercent, SpaceBar } from './space-bar.tsx';
import { Table } from './table.tsx';
import { Path } from './text.tsx';

const shownAtOnce = 25;

export function SubvolumeTable({ subvolumes }: { subvolumes: readonly SubvolumeView[] }) {
  return (
    <Table
      caption="Subvolumes, fullest first"
      items={subvolumes}
      atOnce={shownAtOnce}
      keyOf={({ index }) => String(index)}
      columns={[
        { title: '#', cell: ({ index }) => index + 1 },
        {
          title: 'Used',
          isExtra: true,
          cell: ({ sizeBytes, freeBytes }) => <SpaceBar sizeBytes={sizeBytes} freeBytes={freeBytes} />,
        },
        { title: 'Free', isNumber: true, cell: ({ freeBytes }) => <Size bytes={freeBytes} /> },
        { title: '% free', isNumber: true, cell: ({ freePercent }) => <FreePercent value={freePercent} /> },
        { title: 'Size', isNumber: true, isExtra: true, cell: ({ sizeBytes }) => <Size bytes={sizeBytes} /> },
        { title: 'Bricks', cell: ({ bricks }) => <Bricks bricks={bricks} /> },
      ]}
    />
  );
}

function Bricks({ bricks }: { bricks: SubvolumeView['bricks'] }) {
  return (
    <ul class="bricks">
      {bricks.map(({ host, path, server, isUp, isArbiter, pendingHeals }) => (
        <li key={`${host}:${path}`}>
          {server === null ? host : <a href={linkTo('servers', server)}>{host}</a>} <Path of={path} />{' '}
          {isArbiter && <Badge tone="quiet">arbiter</Badge>}
          {isUp === false && <Badge tone="critical">down</Badge>}
          {isUp === null && <Badge tone="quiet">unknown</Badge>}
          {pendingHeals !== null && pendingHeals > 0 && (
            <Badge tone="warning">{counted(pendingHeals, 'pending heal')}</Badge>
          )}
        </li>
      ))}
    </ul>
  );
}
