// The plans that an operator can request for a volume.
import type { VolumeView } from '../../../api/views/volume-view.ts';
import { useMay } from '../../client/caller.ts';
import { planFor, replacementFor } from '../../client/repairs.ts';
import { useForm } from '../../client/use-form.ts';
import { FormFields } from '../forms/form.tsx';
import { PlanPreview } from '../plans/plan-preview.tsx';

export function VolumeChanges({ volume: { name, shape } }: { volume: VolumeView }) {
  if (!useMay('operator')) return null;
  return (
    <div class="actions">
      <PlanPreview
        choices={[
          planFor(name, 'Preview expansion', { goal: 'grow' }),
          ...(shape.subvolumes > 1
            ? [
                planFor(name, 'Preview rebalance', { goal: 'rebalance' }),
                planFor(name, 'Preview shrink', { goal: 'shrink' }),
              ]
            : []),
        ]}
      />
      <small>A preview makes no changes.</small>
    </div>
  );
}

export function BrickReplacement({ volume: { name, status, subvolumes } }: { volume: VolumeView }) {
  const bricks = subvolumes.flatMap((subvolume) => subvolume.bricks);
  // A brick that is down is the one to replace.
  const worst = bricks.find(({ isUp }) => isUp === false) ?? bricks[0];
  const specOf = ({ host, path }: (typeof bricks)[number]) => `${host}:${path}`;
  const texts = bricks.map((each) => [
    specOf(each),
    `${specOf(each)}${each.isUp === false ? ' (down)' : ''}`,
  ]);
  const form = useForm(`replace in ${name}`, {
    brick: { label: 'Brick', choices: Object.fromEntries(texts), initial: worst ? specOf(worst) : '' },
  });
  if (!useMay('operator') || status !== 'started') return null;
  return (
    <div class="actions">
      <FormFields form={form} layout="line" />
      <PlanPreview form={form} choices={[replacementFor(name, form.values.brick)]} />
    </div>
  );
}
