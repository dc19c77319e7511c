// Below cluster.min-free-disk, a new file goes to another subvolume and leaves a link file. If two clients create the same name, link and
// data can get different gfids. Rarely, each client gets a file of its own. No operation causes this, and agents cannot see it.
import type { Hazard } from './hazard.ts';

export const newFilesUnreadable: Hazard = {
  id: 'new-files-unreadable',
  appliesTo: ({ volume }) => volume.subvolumes.length > 1,
  trigger: 'Two clients create the same name on a subvolume below cluster.min-free-disk.',
  harm: 'Other clients can get "Stale file handle" for it. Rarely, it exists twice.',
  response: 'Never raises that limit above its default. Does not detect this.',
  advice: 'List the directory on that client. Keep subvolumes above the limit.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
