// The heal of a replica removes an old name by renaming it to the file's gfid in a hidden directory. For a second name of the same file, that
// target exists and is the same inode, so rename(2) succeeds and does nothing. Without the hidden directory, the heal of a renamed directory
// deletes and copies all its files, so Mortar leaves the option alone.
import { isOptionOn } from '../../../shared/model/volume/volume.ts';
import type { Hazard } from './hazard.ts';

const option = 'cluster.use-anonymous-inode';

export const linksReturn: Hazard = {
  id: 'links-return',
  appliesTo: ({ volume: { volume } }) =>
    (volume.kind === 'replicate' || volume.kind === 'arbiter') && isOptionOn(volume, option, true),
  trigger: 'Two hard links of a file are deleted or renamed while a brick is down.',
  harm: 'An old name can return.',
  response: 'A scrub reports it while the copies differ.',
  advice: `Delete it, or turn ${option} off beforehand.`,
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
