// The subvolumes of a volume with their bricks.
import { counted } from '../../../../shared/lib/counted.ts';
import type { SubvolumeView, VolumeView } from '../../../api/views/volume-view.ts';
import { subvolumeFields } from '../../../columns/volumes.ts';
import { linkTo } from '../../client/route.ts';
import { Badge, State } from '../elements/badge.tsx';
import { Table } from '../elements/table.tsx';
import { Path } from '../elements/text.tsx';
import { FilledNote, Used } from '../space/space-bar.tsx';

const shownAtOnce = 25;

export function SubvolumeTable({ volume }: { volume: VolumeView }) {
  const { subvolumes, filledSubvolumes } = volume;
  const isFilled = ({ index }: SubvolumeView) => filledSubvolumes.includes(index);
  return (
    <Table
      caption="Subvolumes, fullest first"
      items={subvolumes}
      atOnce={shownAtOnce}
      fields={subvolumeFields(volume)}
      looks={{
        subvolume: { title: '#' },
        used: {
          cell: (each) => (
            <>
              <Used freePercent={each.freePercent} isFilled={isFilled(each)} />
              {isFilled(each) && <FilledNote />}
            </>
          ),
        },
        note: false,
      }}
      onPhone={['used', 'free']}
      columns={[{ title: 'Bricks', cell: (subvolume) => <Bricks {...subvolume} /> }]}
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
      {bricks.map(({ host, path, server, standing, isArbiter, pendingHeals }) => (
        <li key={`${host}:${path}`}>
          {server === null ? host : <a href={linkTo('servers', server)}>{host}</a>} <Path of={path} />{' '}
          {isArbiter && <Badge tone="quiet">arbiter</Badge>}
          {standing.severity !== 'good' && <State of={standing} />}
          {pendingHeals !== null && pendingHeals > 0 && (
            <Badge tone="warning">{counted(pendingHeals, 'pending heal')}</Badge>
          )}
        </li>
      ))}
    </ul>
  );
}
