// The state of the cluster in six numbers.
import type { CapacityView } from '../../../api/views/capacity-view.ts';
import type { HealthView } from '../../../api/views/health-view.ts';
import type { VolumeSummary } from '../../../api/views/volume-view.ts';
import { linkTo } from '../../client/route.ts';
import { Figures } from '../elements/figures.tsx';
import { FullWhen, OutOf, Size } from '../elements/quantities.tsx';

interface Props {
  readonly health: HealthView;
  readonly capacity: CapacityView | null;
  /** The volume that will be full first. */
  readonly first: VolumeSummary | null;
}

export function ClusterFigures({ health: { counts }, capacity, first }: Props) {
  const { sizeBytes = null, usedBytes = null, bytesPerDay = null, emptySlots = null } = capacity ?? {};
  const { servers, bricks } = counts;
  return (
    <Figures
      of={[
        {
          name: 'Size',
          value: <Size bytes={sizeBytes} />,
          note:
            emptySlots === null ? undefined : emptySlots.total === 0 ? (
              'no free disks for new bricks'
            ) : (
              <>
                plus <Size bytes={emptySlots.freeBytes} /> of free disks for new bricks
              </>
            ),
        },
        {
          name: 'Used',
          value: <Size bytes={usedBytes} />,
          note: (
            <>
              {sizeBytes !== null &&
                usedBytes !== null &&
                sizeBytes > 0 &&
                `${Math.round((100 * usedBytes) / sizeBytes)}%`}
              {bytesPerDay !== null && bytesPerDay.likely > 0 && (
                <>
                  , +<Size bytes={bytesPerDay.likely} /> a day
                </>
              )}
            </>
          ),
        },
        {
          name: 'Time until a volume is full',
          value: <FullWhen fullAt={first?.outOfSpaceAt ?? null} isFull={first?.isFull === true} />,
          note:
            first === null || (first.outOfSpaceAt === null && !first.isFull) ? (
              'no forecast'
            ) : (
              <a href={linkTo('volumes', first.name)}>{first.name}</a>
            ),
        },
        {
          name: 'Servers online',
          value: <OutOf part={servers.fresh} total={servers.total} />,
          note: counts.clients.total > 0 && `and ${counts.clients.fresh} of ${counts.clients.total} clients`,
        },
        {
          name: 'Bricks up',
          value: <OutOf part={bricks.up} total={bricks.total} />,
          note: bricks.unknown > 0 && `${bricks.unknown} unknown`,
        },
      ]}
    />
  );
}
