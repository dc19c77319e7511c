// The heal of a replica removes an old name by renaming it to the file's gfid in a hidden directory. For a second name of the same file, that
// target exists and is the same inode, so rename(2) succeeds and does nothing. Without cluster.use-anonymous-inode this does not happen, but
// the heal of a renamed directory then deletes and copies all its files, so Mortar leaves the option alone.
// After outages of two bricks, GlusterFS can also create a deleted name again from the brick that has missed the deletion. From an arbiter,
// that gives an empty file.
import type { Hazard } from './hazard.ts';

export const namesReturn: Hazard = {
  id: 'names-return',
  appliesTo: ({ volume: { volume } }) => volume.kind === 'replicate' || volume.kind === 'arbiter',
  trigger: 'A replica misses the removal of two hard links, or two replicas fail in turn.',
  harm: 'Deleted names can return.',
  response: 'Scrubs report them while the copies differ.',
  advice: 'Delete them again.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
