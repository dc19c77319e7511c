// A brick delays a deletion until other clients have unlocked the file, but forgets it if their connection ends instead
// (pl_inodelk_client_cleanup). The deleting client keeps its lock on the directory.
import type { Hazard } from './hazard.ts';

export const deletionsHang: Hazard = {
  id: 'deletions-hang',
  trigger: 'A file is deleted while a disconnected client locks it.',
  harm: 'Rarely, its directory hangs for all clients.',
  response: 'Remounts only declared mounts that hang.',
  advice: 'Remount the deleting client.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
