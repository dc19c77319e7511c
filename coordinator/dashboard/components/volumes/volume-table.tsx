// Volumes with their usage, and that of their fullest subvolume.
import type { ComponentChildren } from 'preact';
import type { VolumeSummary } from '../../../api/views/volume-view.ts';
import { volumeFields } from '../../../columns/volumes.ts';
import { freePercentOf } from '../../../columns/wording.ts';
import { questions } from '../../client/questions.ts';
import { linkTo } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { State } from '../elements/badge.tsx';
import { FullWhen } from '../elements/quantities.tsx';
import { Table } from '../elements/table.tsx';
import { describeUse } from '../space/describe-use.ts';
import { FilledNote, spaceTone, UsedPercent } from '../space/space-bar.tsx';
import { LastExpansions } from './last-expansions.tsx';

/** Shows `81%`, in grey with a note if the subvolume needs nothing. */
function MostUsed({ volume: { fullest, filledSubvolumes } }: { volume: VolumeSummary }) {
  const isFilled = fullest !== null && filledSubvolumes.includes(fullest.index);
  return (
    <>
      <UsedPercent freePercent={fullest?.freePercent ?? null} isFilled={isFilled} />
      {isFilled && <FilledNote />}
    </>
  );
}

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
      <Table
        caption="Volumes with their usage and expansion status"
        items={volumes}
        nothing={<NoVolumes />}
        keyOf={({ id }) => id}
        {...list}
        fields={volumeFields}
        looks={{
          volume: {
            order: 'name',
            cell: ({ name, standing }) => (
              <>
                <a class="name" href={linkTo('volumes', name)}>
                  {name}
                </a>{' '}
                {standing.severity !== 'good' && <State of={standing} />}
              </>
            ),
          },
          used: { cell: ({ space }) => <UsedPercent freePercent={freePercentOf(space)} /> },
          'fullest-subvolume': !isBrief && {
            order: 'fullest',
            cell: (volume) => <MostUsed volume={volume} />,
          },
          size: !isBrief && {},
          decision: { title: 'Expansion', isExtra: true },
          full: { title: 'Full in', order: 'out-of-space', cell: (volume) => <FullWhen {...volume} /> },
          kind: false,
          'bricks-up': false,
          policy: false,
          'proved-equal': false,
          state: false,
        }}
        onPhone={['used', 'free', 'full']}
        columns={[
          { title: 'Subvolumes', isExtra: true, cell: (volume) => <SubvolumeBars volume={volume} /> },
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
