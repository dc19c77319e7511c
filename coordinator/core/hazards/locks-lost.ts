// Locks exist only in the memory of bricks, and no heal copies them.
import { type Hazard, warn } from './hazard.ts';

const risk = warn(
  'locks-lost',
  'a new brick does not get the locks that clients hold: restart programs that keep files locked before the next brick of the same subvolume is replaced',
);

export const locksLost: Hazard = {
  id: 'locks-lost',
  appliesTo: ({ volume }) => volume.volume.kind !== 'distribute',
  trigger: 'A brick is replaced while files are locked.',
  harm: 'The new brick lacks the locks.',
  response: 'Warns.',
  advice: 'Restart programs that hold locks after each replacement.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [risk] },
};
