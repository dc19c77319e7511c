// A lookup that finds a directory unfinished on one subvolume writes the owner and mode that it has read to all of them, without a lock
// against chown (dht_selfheal_dir_setattr). A fix-layout looks directories up too. The bricks keep no trace of the lost change.

import type { Hazard } from './hazard.ts';

export const ownersReverted: Hazard = {
  id: 'owners-reverted',
  trigger: 'With several subvolumes, a directory is looked up while another client creates it.',
  harm: 'A chown or chmod at that moment can be undone.',
  response: 'Does not detect this.',
  advice: 'Create directories as their owner, with their final mode.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
