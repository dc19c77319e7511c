// The state of the cluster in six numbers.
import type { CapacityView } from '../../../api/views/capacity-view.ts';
import type { HealthView } from '../../../api/views/health-view.ts';
import type { VolumeSummary } from '../../../api/views/volume-view.ts';
import { questions } from '../../client/questions.ts';
import { linkTo } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Figures } from '../elements/figures.tsx';
import { Ago, FullWhen, OutOf, Size } from '../elements/quantities.tsx';

interface Props {
  readonly health: HealthView;
  /** That of the chart, which is renewed less often. It is shown until the figures have their own. */
  readonly capacity: CapacityView | null;
  /** The volume that will be full first. Undefined while it loads. */
  readonly first: VolumeSummary | null | undefined;
}

/** With more bricks, the sums take too long to follow every report, so they have an age. */
const mostLiveBricks = 1_000;

export function ClusterFigures({ health: { counts }, capacity: ofChart, first }: Props) {
  const isLive = counts.bricks.total <= mostLiveBricks;
  const capacity = useAnswer({ ...questions.capacity('1'), ...(isLive && { restMs: 0 }) }).value ?? ofChart;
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
              {!isLive && capacity !== null && (
                <>
                  {' '}
                  (<Ago at={capacity.asOf} />)
                </>
              )}
            </>
          ),
        },
        {
          name: 'Time until a volume is full',
          value: <FullWhen fullAt={first?.outOfSpaceAt ?? null} isFull={first?.isFull === true} />,
          note:
            first === undefined ? undefined : first === null ||
              (first.outOfSpaceAt === null && !first.isFull) ? (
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
