// The subvolumes of a volume with their bricks.
import { counted } from '../../../../shared/lib/counted.ts';
import type { SubvolumeView, VolumeView } from '../../../api/views/volume-view.ts';
import { linkTo } from '../../client/route.ts';
import { Badge } from '../elements/badge.tsx';
import { Table } from '../elements/table.tsx';
import { Path } from '../elements/text.tsx';
import { barColumn, FilledNote, FreePercent, sizeColumn } from '../space/space-bar.tsx';

const shownAtOnce = 25;

export function SubvolumeTable({ volume: { subvolumes, filledSubvolumes = [] } }: { volume: VolumeView }) {
  const isFilled = ({ index }: SubvolumeView) => filledSubvolumes.includes(index);
  return (
    <Table<SubvolumeView>
      caption="Subvolumes, fullest first"
      items={subvolumes}
      atOnce={shownAtOnce}
      keyOf={({ index }) => String(index)}
      columns={[
        { title: '#', cell: ({ index }) => index + 1 },
        barColumn('Used', (subvolume) => ({ ...subvolume, isFilled: isFilled(subvolume) })),
        sizeColumn('Free', ({ freeBytes }) => freeBytes),
        {
          title: '% free',
          isNumber: true,
          cell: (subvolume) => (
            <>
              <FreePercent value={subvolume.freePercent} isFilled={isFilled(subvolume)} />
              {isFilled(subvolume) && <FilledNote />}
            </>
          ),
        },
        sizeColumn('Size', ({ sizeBytes }) => sizeBytes, { isExtra: true }),
        { title: 'Bricks', cell: (subvolume) => <Bricks {...subvolume} /> },
      ]}
    />
  );
}

function Bricks({ bricks, copies }: SubvolumeView) {
  return (
    <ul class="bricks">
      {copies !== null && copies.proved < bricks.length && (
        <li>
          <Badge tone={copies.canWrite ? 'warning' : 'critical'}>{copies.sentence}</Badge>
        </li>
      )}
      {bricks.map(({ host, path, server, isUp, isCutOff, isArbiter, pendingHeals }) => (
        <li key={`${host}:${path}`}>
          {server === null ? host : <a href={linkTo('servers', server)}>{host}</a>} <Path of={path} />{' '}
          {isArbiter && <Badge tone="quiet">arbiter</Badge>}
          {isUp === false && <Badge tone="critical">down</Badge>}
          {isCutOff && <Badge tone="critical">unreachable</Badge>}
          {isUp === null && <Badge tone="quiet">unknown</Badge>}
          {pendingHeals !== null && pendingHeals > 0 && (
            <Badge tone="warning">{counted(pendingHeals, 'pending heal')}</Badge>
          )}
        </li>
      ))}
    </ul>
  );
}
