// Volumes with their fullest subvolume, which decides about growth.
import type { VolumeSummary } from '../../api/views/volume-view.ts';
import { linkTo } from '../client/route.ts';
import { FullWhen, Size } from './quantities.tsx';
import { UsedPercent } from './space-bar.tsx';
import { ConditionBadge, DecisionBadge } from './state-badges.tsx';
import { SubvolumeBars } from './subvolume-bars.tsx';
import { type Column, Table } from './table.tsx';

const size: Column<VolumeSummary> = {
  title: 'Size',
  isNumber: true,
  isExtra: true,
  cell: ({ space }) => <Size bytes={space?.sizeBytes ?? null} />,
};

export function NoVolumes() {
  return (
    <>
      No volumes. To create one, declare it in <code>cluster.toml</code> and{' '}
      <a href={linkTo('configuration')}>apply the file</a>.
    </>
  );
}

interface Props {
  readonly volumes: readonly VolumeSummary[];
  /** The current order, if it can be changed. */
  readonly order?: string;
  /** Leaves out the size, for a narrow place. */
  readonly isBrief?: boolean;
}

export function VolumeTable({ volumes, isBrief = false, ...list }: Props) {
  return (
    <Table
      caption="Volumes with their usage and growth status"
      items={volumes}
      nothing={<NoVolumes />}
      keyOf={({ id }) => id}
      {...list}
      columns={[
        {
          title: 'Volume',
          order: 'name',
          cell: ({ name, condition }) => (
            <>
              <a href={linkTo('volumes', name)}>{name}</a> <ConditionBadge condition={condition} />
            </>
          ),
        },
        {
          title: 'Subvolumes',
          isExtra: true,
          cell: ({ usedPercents }) => <SubvolumeBars usedPercents={usedPercents} />,
        },
        {
          title: 'Most used subvolume',
          order: 'fullest',
          isNumber: true,
          cell: ({ fullest }) => <UsedPercent freePercent={fullest?.freePercent ?? null} />,
        },
        { title: 'Free', isNumber: true, cell: ({ space }) => <Size bytes={space?.freeBytes ?? null} /> },
        ...(isBrief ? [] : [size]),
        { title: 'Full in', order: 'full-in', cell: ({ fullAt }) => <FullWhen fullAt={fullAt} /> },
        {
          title: 'Growth',
          isExtra: true,
          cell: ({ decision }) =>
            decision !== null && (
              <span title={decision.sentence}>
                <DecisionBadge kind={decision.kind} />
              </span>
            ),
        },
      ]}
    />
  );
}
