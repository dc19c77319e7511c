// The heal of a dispersed set needs enough bricks that agree on all attributes, including the times of a directory, and enough fragments
// of the recorded size. Outages can leave neither. The daemon then fails at each attempt, and says so only in its debug log. A directory
// can also be left with three versions and no mark, so that nothing tries to heal it.
import type { Hazard } from './hazard.ts';

export const healsNeverEnd: Hazard = {
  id: 'heals-never-end',
  appliesTo: ({ volume }) => volume.volume.kind === 'disperse',
  trigger: 'Bricks of a dispersed volume fail in turn, or all crash.',
  harm: 'Some entries never heal, and can give I/O errors or incomplete listings.',
  response: 'Resumes the heals of directories. Only a scrub finds other such entries.',
  advice: 'Scrub, and repair `copies-differ`.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
