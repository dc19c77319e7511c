// The inodes of a mount get new numbers when its client switches to other bricks. The kernel then cannot move a directory to its new inode
// while a rename between directories is in progress. No server can prevent that.

import type { Hazard } from './hazard.ts';

export const callsFailBriefly: Hazard = {
  id: 'calls-fail-briefly',
  trigger: 'A client renames between directories at the moment when bricks change.',
  harm: 'A call can fail with "Stale file handle".',
  response: 'Does not detect this.',
  advice: 'Repeat the call, or expand at a quiet time.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
