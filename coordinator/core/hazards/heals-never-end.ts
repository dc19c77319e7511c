// The heal of a dispersed set needs enough bricks that agree on all attributes, including the times of a directory, and enough fragments
// of the recorded size. A crash can leave neither. The daemon then fails at each attempt, and says so only in its debug log.
import type { Hazard } from './hazard.ts';

export const healsNeverEnd: Hazard = {
  id: 'heals-never-end',
  appliesTo: ({ volume }) => volume.volume.kind === 'disperse',
  trigger: 'Several servers of a dispersed volume crash.',
  harm: 'Some entries never heal.',
  response: 'Lists them as queued.',
  advice: 'In a mount, touch such directories, and restore or delete such files.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
