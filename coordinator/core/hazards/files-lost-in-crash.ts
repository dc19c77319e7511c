// The new copy of a file is synced while it is still marked as a link. The mark and the old copy are then removed without a sync. If the mark
// is back after a crash, a lookup deletes the file as a stale link. A heal can first copy the mark to intact replicas.
import { type Hazard, warn } from './hazard.ts';

const risk = warn(
  'files-lost-in-crash',
  'if a server crashes or loses power, GlusterFS can lose the last files that it moved, even with replicas: have a backup, or mount the bricks with the XFS option wsync',
);

export const filesLostInCrash: Hazard = {
  id: 'files-lost-in-crash',
  trigger: 'A server crashes within 30 seconds of receiving moved files.',
  harm: 'These files can be lost, even with replicas.',
  response: 'Warns, but does not detect the loss.',
  advice: 'Have a backup, or mount bricks with wsync.',
  guide: { page: 'risks.md', heading: 'Protect moves against power failures' },
  effects: { add: [], layout: [], move: [risk], remove: [risk], commit: [], replace: [] },
};
