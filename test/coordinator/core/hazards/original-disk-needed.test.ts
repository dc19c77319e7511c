// After a restore, the original disk has no brick any more. Only GlusterFS 11 still needs it.
import { expect, test } from 'vitest';
import { whyMayHoldData } from '../../../../coordinator/core/gates/unused-disk.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath, ServerName } from '../../../../shared/model/names.ts';
import { morning } from '../../../support/clusters/cluster-builder.ts';
import { onVolumes, stateWithSnapshots } from '../../../support/clusters/volume-snapshots.ts';
import { everywhere, runs } from './case-parts.ts';

const path = '/run/gluster/snaps/23190c52fba5448f81f6962f76fa8a1f/brick1/vol1' as AbsolutePath;
const restored = onVolumes(({ bricks }) => ({ bricks: bricks.map((brick) => ({ ...brick, path })) }));
const disk = { server: 'gluster1' as ServerName, mountPoint: '/bricks/b1' as AbsolutePath };

test.each([
  ['10.3', null],
  ['11.1', expect.stringContaining('does not start without the original')],
])('the removal of that disk on GlusterFS %s', (version, why) => {
  const state = stateWithSnapshots([], { change: (report) => restored(everywhere(runs(version))(report)) });
  expect(whyMayHoldData(viewCluster(state, morning), disk)).toEqual(why);
});
