// GlusterFS does not create the existing directories on new bricks, but a client that mounts a directory needs it on every brick.

import { renewsLayout } from '../../../shared/model/plan/step.ts';
import { hasDirectoryMounts } from '../clients/directory-mounts.ts';
import { sharesIn } from '../cluster/space/share-use.ts';
import { type Hazard, warn } from './hazard.ts';

const risk = warn('directories-missing', ({ state, cluster, volume: { volume }, steps }) => {
  // The third bricks of existing subvolumes get the directories from their heal.
  const lacksLayout = steps?.every((step) => !renewsLayout(step) && step.kind !== 'add-copies');
  return lacksLayout &&
    (hasDirectoryMounts(cluster, volume) || sharesIn(state.shares, volume.name).length > 0)
    ? `the new bricks will lack the existing directories, so clients may be unable to mount these until you run: mortar volume rebalance ${volume.name} --layout-only`
    : null;
});

export const directoriesMissing: Hazard = {
  id: 'directories-missing',
  trigger: 'Bricks are added without a fix-layout.',
  harm: 'Clients may be unable to mount directories and shares.',
  response: 'Fixes the layout, or warns.',
  advice: 'Avoid the policy rebalance=none.',
  effects: { add: [risk], layout: [], move: [], remove: [], commit: [], replace: [] },
};
