// Datasets of one ZFS pool, from the mount table to placement and sums.
import { expect, test } from 'vitest';
import { totalSpace } from '../../../../coordinator/core/cluster/space/counted-space.ts';
import { spaceUnder } from '../../../../coordinator/core/cluster/space/server-space.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { checkGrowth } from '../../../../coordinator/core/plans/checks/check-growth.ts';
import type { PlanFor, Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { parseMountinfo } from '../../../../shared/lib/parse-mountinfo.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { newBricksOf } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { answering } from '../../../../shared/model/report/filesystem.ts';
import {
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';

const mounts = parseMountinfo(`\
112 29 0:46 / /bricks/b1 rw,noatime shared:63 - zfs tank rw,xattr,posixacl,casesensitive
115 29 0:47 / /bricks/b2 rw,noatime shared:65 - zfs tank/gluster/two rw,xattr,posixacl,casesensitive
118 29 0:48 / /bricks/b3 rw,noatime shared:67 - zfs tank/gluster/my\\040three rw,xattr,posixacl,casesensitive
121 29 0:49 / /bricks/b4 rw,relatime shared:69 - zfs tank2/gluster rw,xattr,noacl
`);

/** The used and the free GiB of each dataset. Without `isZfs`, they are disks with XFS. */
function stateWith(
  datasets: Record<string, [number, number]>,
  volumes: Record<string, string[]>,
  isZfs = true,
) {
  const cluster: ClusterSpec = {
    servers: { gluster1: Object.fromEntries(Object.keys(datasets).map((name) => [name, {}])) },
    volumes: Object.fromEntries(
      Object.entries(volumes).map(([name, disks]) => [
        name,
        { kind: 'distribute', members: 1, bricks: disks.map((disk) => `gluster1:${disk}/${name}`) },
      ]),
    ),
  };
  const change = onServer('gluster1', ({ filesystems }) => {
    const value = answering(seenValue(filesystems)).map((filesystem) => {
      const mount = mounts.find(({ mountPoint }) => mountPoint === filesystem.mountPoint);
      const [used = 0, free = 0] = datasets[filesystem.mountPoint.slice('/bricks/'.length)] ?? [];
      if (mount === undefined) return filesystem;
      const { source: device, deviceNumber, type } = mount;
      return {
        ...filesystem,
        ...(isZfs && { device, deviceNumber, type }),
        sizeBytes: (used + free) * GiB,
        freeBytes: free * GiB,
      };
    });
    return { filesystems: { kind: 'seen', seenAt: morning, value } };
  });
  return buildState(cluster, { change });
}

const view = (...given: Parameters<typeof stateWith>) => viewCluster(stateWith(...given), morning);
const grow = (...given: Parameters<typeof stateWith>) =>
  previewRequest(stateWith(...given), { kind: 'grow', volume: 'vol1' as VolumeName }, morning) as Preview;
const inGiB = (sizeGiB: number, freeGiB: number) => ({ sizeBytes: sizeGiB * GiB, freeBytes: freeGiB * GiB });

test('a volume gets no second brick in its pool, but one in a pool with a similar name', () => {
  const { plan, decision } = grow({ b1: [90, 100], b2: [0, 100], b4: [0, 100] }, { vol1: ['b1'] });
  expect(plan?.steps.flatMap(newBricksOf)).toMatchObject([{ path: '/bricks/b4/vol1-2' }]);
  expect(decision.candidates.find(({ slot }) => slot === '/bricks/b2')?.reason).toBe(
    'its ZFS pool tank already holds the brick /bricks/b1/vol1 of vol1',
  );
});

const threeFree: Parameters<typeof stateWith> = [
  { b2: [0, 60], b3: [0, 60], b4: [100, 1] },
  { vol1: ['b4'] },
];

test('an expansion takes one dataset of a pool', () => {
  expect(grow(...threeFree).plan?.steps.flatMap(newBricksOf)).toHaveLength(1);
});

test('the independent check refuses two new bricks in a pool', () => {
  const plan = grow(threeFree[0], threeFree[1], false).plan as PlanFor<'grow'>;
  const cluster = view(...threeFree);
  expect(
    checkGrowth(plan, { cluster, volume: present(cluster.volumes[0], 'vol1'), policy: defaultPolicy }),
  ).toContainEqual({
    law: 3,
    sentence: expect.stringContaining('would share a filesystem with gluster1:/bricks/b2'),
  });
});

test.each<[string, Record<string, [number, number]>, number, number]>([
  ['share its free space', { b1: [0, 40], b2: [10, 40], b3: [30, 40] }, 80, 40],
  ['have what their quotas leave', { b1: [0, 500], b2: [10, 40], b3: [30, 20] }, 100, 60],
  ['have no more than the pool despite quotas', { b1: [0, 50], b2: [10, 40], b3: [30, 40] }, 90, 50],
])('two datasets of a pool %s', (_, datasets, size, free) => {
  const one = view(datasets, { vol1: ['b2', 'b3'] });
  expect(one.volumes[0]?.space).toMatchObject(inGiB(size, free));
  expect(spaceUnder(one.slots.slice(1))).toMatchObject(inGiB(size, free));
  expect(totalSpace(view(datasets, { vol1: ['b2'], vol2: ['b3'] }).volumes)).toMatchObject(inGiB(size, free));
});

test('a single brick has the space of its dataset', () => {
  expect(view({ b1: [500, 40], b2: [10, 40] }, { vol1: ['b2'] }).volumes[0]?.space).toMatchObject(
    inGiB(50, 40),
  );
});
