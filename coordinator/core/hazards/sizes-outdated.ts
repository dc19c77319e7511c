// A dispersed set lists a directory from one brick, with the sizes that this brick has. Clients cache them, and read no further.
import type { Hazard } from './hazard.ts';

export const sizesOutdated: Hazard = {
  id: 'sizes-outdated',
  appliesTo: ({ volume }) => volume.volume.kind === 'disperse',
  trigger: 'A dispersed volume is listed while a brick awaits its heal.',
  harm: 'Files can seem shorter, so tar copies only a part.',
  response: 'Declares and prints mounts with use-readdirp=no, which avoids it.',
  advice: 'Add that option to other mounts.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
