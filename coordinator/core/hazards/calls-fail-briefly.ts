// The inodes of a mount get new numbers when its client switches to other bricks. The kernel then cannot move a directory to its new inode
// while a rename between directories is in progress. No server can prevent that. A client also keeps the old layout of a working directory, and
// its second attempt at a new file fails if that needs a link file (dht_create_wind_to_avail_subvol).

import type { Hazard } from './hazard.ts';

export const callsFailBriefly: Hazard = {
  id: 'calls-fail-briefly',
  trigger:
    'A client renames between directories at the moment when bricks change. Or it creates a file in a directory with a new layout while a subvolume is below cluster.min-free-disk.',
  harm: 'A call can fail with "Stale file handle" or an I/O error.',
  response:
    'Changes the layouts of the busiest directories while clients are held. Does not detect failures elsewhere.',
  advice: 'Repeat the call, restart the program, or expand at a quiet time.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
