// The space of a volume: free, reserved by Gluster, quota, added by a plan, and the time until it is full.
import type { VolumeView } from '../../../api/views/volume-view.ts';
import { labelOf } from '../../../columns/field.ts';
import { freePercentOf } from '../../../columns/wording.ts';
import { questions } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { type Figure, Figures } from '../elements/figures.tsx';
import { FullRange, FullWhen, Size } from '../elements/quantities.tsx';
import { FreePercent, spaceTone, UsedPercent } from './space-bar.tsx';

export function VolumeSpace({ volume }: { volume: VolumeView }) {
  const { value: plans } = useAnswer(questions.plans({ volume: volume.name, open: true }));
  const growth = plans?.items.find(({ before, after }) => after.sizeBytes > before.sizeBytes);
  const { space, quota, subvolumes, filledSubvolumes = [], outOfSpaceAt = null } = volume;
  // Only a subvolume that needs room is named. They are sorted by their free space.
  const low = subvolumes.find(({ index, freePercent }) =>
    ['warning', 'critical'].includes(spaceTone(freePercent, filledSubvolumes.includes(index))),
  );
  const figures: Figure[] = [
    { name: 'Size', value: <Size bytes={space?.sizeBytes ?? null} />, note: 'usable' },
    {
      name: 'Used',
      value: <Size bytes={space?.usedBytes ?? null} />,
      note: <UsedPercent freePercent={freePercentOf(space)} />,
    },
    {
      name: 'Free',
      value: <Size bytes={space?.freeBytes ?? null} />,
      note: low && subvolumes.length > 1 && (
        <>
          <FreePercent value={low.freePercent} /> in subvolume {low.index + 1}
        </>
      ),
    },
    {
      name: 'Reserved',
      value: <Size bytes={space?.reservedBytes ?? null} />,
      note: 'included in used (storage.reserve)',
    },
    ...(quota === null
      ? []
      : [
          {
            name: 'Quota',
            value: <Size bytes={quota.limitBytes} />,
            note: (
              <>
                <Size bytes={quota.usedBytes} /> used
              </>
            ),
          },
        ]),
    {
      name: 'Planned expansion',
      value: growth ? (
        <>
          +<Size bytes={growth.after.sizeBytes - growth.before.sizeBytes} />
        </>
      ) : (
        'none'
      ),
      note: growth && `plan ${labelOf(growth.standing)}`,
    },
    {
      name: 'Full in',
      value: <FullWhen {...volume} />,
      note: volume.isFull ? undefined : outOfSpaceAt === null ? (
        'no forecast'
      ) : (
        <>
          <FullRange fullAt={outOfSpaceAt} /> by forecast
        </>
      ),
    },
  ];
  return <Figures of={figures} />;
}
