// A dispersed set lists a directory from one brick, with the sizes that this brick has. Clients cache them, and read no further.
import type { Hazard } from './hazard.ts';

export const sizesOutdated: Hazard = {
  id: 'sizes-outdated',
  appliesTo: ({ volume }) => volume.volume.kind === 'disperse',
  trigger: 'A dispersed volume is listed while a brick awaits its heal.',
  harm: 'Files can seem shorter, so tar copies only a part.',
  response: 'Avoids it with the option use-readdirp=no in declared mounts and printed mount commands.',
  advice: 'Add that option to other mounts.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
