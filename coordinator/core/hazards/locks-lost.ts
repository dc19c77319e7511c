// Locks exist only in the memory of bricks, and no heal copies them.
import type { Step } from '../../../shared/model/plan/step.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { findBrick } from '../redundancy/brick-in-set.ts';
import { type Departure, whyLocksLost } from '../redundancy/endangered-locks.ts';
import { type Hazard, warn } from './hazard.ts';

const risk = warn(
  'locks-lost',
  ({ steps = [], volume }) =>
    departuresBy(steps, volume).flatMap((each) => whyLocksLost(each) ?? [])[0] ?? null,
);

export const locksLost: Hazard = {
  id: 'locks-lost',
  appliesTo: ({ volume }) => volume.volume.kind !== 'distribute',
  trigger: 'Bricks are restarted or replaced in turn while files are locked.',
  harm: 'Two programs can hold one lock.',
  response: 'Maintenances, repairs and replacements wait, and name the holders.',
  advice: 'Restart those programs.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [risk] },
};

/** The replacements among `steps`. */
export function departuresBy(steps: readonly Step[], whole: ClusterVolume): Departure[] {
  return steps.flatMap((step) => {
    const found = step.kind === 'replace-brick' ? findBrick(whole, step.old) : undefined;
    const bricks = found && whole.subvolumes[found.index]?.bricks;
    return bricks ? { volume: whole.volume, bricks, leaving: [found.member] } : [];
  });
}
