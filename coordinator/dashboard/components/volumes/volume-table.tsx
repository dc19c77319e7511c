// Volumes with their usage, and that of their fullest subvolume.
import type { ComponentChildren } from 'preact';
import type { VolumeSummary } from '../../../api/views/volume-view.ts';
import { questions } from '../../client/questions.ts';
import { linkTo } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { FullWhen } from '../elements/quantities.tsx';
import { ConditionBadge, DecisionBadge } from '../elements/state-badges.tsx';
import { type Column, Table } from '../elements/table.tsx';
import { describeUse } from '../space/describe-use.ts';
import { FilledNote, freePercentOf, sizeColumn, spaceTone, UsedPercent } from '../space/space-bar.tsx';
import { LastExpansions } from './last-expansions.tsx';

const size = sizeColumn<VolumeSummary>('Size', ({ space }) => space?.sizeBytes ?? null, { isExtra: true });

const mostUsed: Column<VolumeSummary> = {
  title: 'Most used subvolume',
  order: 'fullest',
  isNumber: true,
  isExtra: true,
  cell({ fullest, filledSubvolumes = [] }) {
    const isFilled = fullest !== null && filledSubvolumes.includes(fullest.index);
    return (
      <>
        <UsedPercent freePercent={fullest?.freePercent ?? null} isFilled={isFilled} />
        {isFilled && <FilledNote />}
      </>
    );
  },
};

/** Shows the text for an empty list only if the volumes of all servers could be read. */
export function IfVolumesKnown({ children }: { children: ComponentChildren }) {
  const health = useAnswer(questions.health()).value;
  if (health === null) return null;
  return (
    <>
      {health.volumesUnknown === undefined ? children : `The volumes are unknown: ${health.volumesUnknown}`}
    </>
  );
}

export function NoVolumes() {
  return (
    <IfVolumesKnown>
      No volumes. Create one under <a href={linkTo('volumes')}>Volumes</a>, or declare it in{' '}
      <code>cluster.toml</code> and <a href={linkTo('configuration')}>apply the file</a>.
    </IfVolumesKnown>
  );
}

interface Props {
  readonly volumes: readonly VolumeSummary[];
  /** The current order, if it can be changed. */
  readonly order?: string;
  /** Leaves out the size and the most used subvolume, for a narrow place. */
  readonly isBrief?: boolean;
}

export function VolumeTable({ volumes, isBrief = false, ...list }: Props) {
  return (
    <>
      <Table<VolumeSummary>
        caption="Volumes with their usage and expansion status"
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
            title: 'Used',
            isNumber: true,
            cell: ({ space }) => <UsedPercent freePercent={freePercentOf(space)} />,
          },
          {
            title: 'Subvolumes',
            isExtra: true,
            cell: (volume) => <SubvolumeBars volume={volume} />,
          },
          ...(isBrief ? [] : [mostUsed]),
          sizeColumn('Free', ({ space }) => space?.freeBytes ?? null),
          ...(isBrief ? [] : [size]),
          {
            title: 'Full in',
            order: 'out-of-space',
            cell: ({ outOfSpaceAt = null }) => <FullWhen fullAt={outOfSpaceAt} />,
          },
          {
            title: 'Expansion',
            isExtra: true,
            cell: ({ decision, criticalFinding }) =>
              decision !== null && (
                <span title={decision.sentence}>
                  <DecisionBadge kind={decision.kind} beside={criticalFinding} />
                </span>
              ),
          },
        ]}
      />
      <LastExpansions volumes={volumes} />
    </>
  );
}

/** More bars side by side are too narrow to fill from the left, so they fill from below. */
const mostWide = 8;
/** More bars have no gaps, or these would be as wide as the bars. */
const mostApart = 30;

/** A small bar for each subvolume, so an imbalance is visible at once. */
function SubvolumeBars({ volume: { usedPercents, filledSubvolumes = [] } }: { volume: VolumeSummary }) {
  const isWide = usedPercents.length <= mostWide;
  const label = describeUse(usedPercents);
  return (
    <span
      class={isWide ? 'bars' : 'bars many'}
      style={usedPercents.length > mostApart ? { gap: 0 } : {}}
      role="img"
      aria-label={label}
      title={label}
    >
      {usedPercents.map((used, index) => (
        <span
          key={index}
          class={spaceTone(used === null ? null : 100 - used, filledSubvolumes.includes(index))}
        >
          <span style={{ [isWide ? 'width' : 'height']: `${used ?? 0}%` }} />
        </span>
      ))}
    </span>
  );
}
