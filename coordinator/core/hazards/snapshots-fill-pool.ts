// A snapshot keeps the blocks of a file that has moved to another brick. GlusterFS only looks at the filesystems, where they seem free.
import { hasSnapshots } from '../cluster/volume-snapshots.ts';
import { type Hazard, warn } from './hazard.ts';

const risk = warn(
  'snapshots-fill-pool',
  ({ volume: { volume } }) =>
    `the snapshots of ${volume.name} keep the old copy of each moved file, so the move frees no space in the thin pools, and can fill one. No snapshot is taken meanwhile. Delete those that you do not need: mortar snapshots ${volume.name}`,
);

export const snapshotsFillPool: Hazard = {
  id: 'snapshots-fill-pool',
  appliesTo: ({ volume }) => hasSnapshots(volume),
  trigger: 'Files of a volume with snapshots move.',
  harm: 'The moved files take space twice.',
  response: 'Warns.',
  advice: 'Delete snapshots first.',
  effects: { add: [], layout: [], move: [risk], remove: [risk], commit: [], replace: [] },
};
