// The effect of a plan: only the figures that it changes.
import type { ComponentChildren } from 'preact';
import type { PlanSummary, PreviewView } from '../../../api/views/plan-view.ts';
import { type Figure, Figures } from '../elements/figures.tsx';
import { Duration, Size } from '../elements/quantities.tsx';

interface Props extends Pick<PlanSummary, 'before' | 'after' | 'copysets'> {
  readonly timeToFull?: PreviewView['timeToFull'];
}

export function PlanEffect({ before, after, copysets, timeToFull }: Props) {
  const figures: Figure[] = [];
  const add = (name: string, [old, now]: [number, number], show: (value: number) => ComponentChildren) => {
    if (old !== now) figures.push({ name, value: show(now), note: was(show(old)) });
  };
  const asSize = (bytes: number) => <Size bytes={bytes} />;
  add('Size', [before.sizeBytes, after.sizeBytes], asSize);
  add('Free', [before.freeBytes, after.freeBytes], asSize);
  add('Bricks', [before.bricks, after.bricks], String);
  add('Subvolumes', [before.subvolumes, after.subvolumes], String);
  if (copysets.before !== copysets.after)
    figures.push({
      name: 'Server groups with the same files',
      help: 'If all servers of a group fail at once, files are lost. Fewer groups make this less likely.',
      value: copysets.after,
      note: was(copysets.before),
    });
  if (timeToFull?.afterMs != null) {
    const { beforeMs, afterMs } = timeToFull;
    figures.push({
      name: 'Full in',
      value: <Duration ms={afterMs} />,
      note: was(<Duration ms={beforeMs} />),
    });
  }
  if (figures.length === 0) return <p class="fine">The number and the sizes of the bricks stay the same.</p>;
  return <Figures of={figures} />;
}

function was(value: ComponentChildren) {
  return <>before: {value}</>;
}
