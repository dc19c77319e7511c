// A snapshot includes the bricks and options of its volume. GlusterFS changes bricks without a warning, and a restore then undoes that.
import { hasSnapshots } from '../cluster/volume-snapshots.ts';
import { type Hazard, warn } from './hazard.ts';

const risk = warn(
  'restore-reverts-bricks',
  ({ volume: { volume } }) =>
    `the snapshots of ${volume.name} stay on its present disks: restoring one undoes this change, and a server cannot leave the pool while it holds one`,
);

export const restoreRevertsBricks: Hazard = {
  id: 'restore-reverts-bricks',
  appliesTo: ({ volume }) => hasSnapshots(volume),
  trigger: 'A snapshot is restored.',
  harm: 'Later files, bricks and options are gone, and so is the snapshot.',
  response: 'Never restores. Warns when bricks change.',
  advice: 'Copy files from the snapshot instead.',
  guide: { page: 'thin-pools.md', heading: 'Snapshots' },
  effects: { add: [risk], layout: [], move: [], remove: [risk], commit: [], replace: [risk] },
};
