// Where a brick may be on the root filesystem, and the commands that add it.

import { expect, onTestFinished, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import { isOfferedOnRoot } from '../../../../../agent/privileged/work/volumes/root-brick.ts';
import type { VolumeId } from '../../../../../shared/model/names.ts';
import type { OfferedSlot } from '../../../../../shared/model/report/offered-slot.ts';
import { noDisks } from '../../disks/no-disks.ts';
import { glusterFixture, withBricks } from '../../gluster-stand-in.ts';
import { addBrickStep } from '../../orders/make-order.ts';
import { openVerbs } from '../verbs-on-stand-in.ts';

const root = { path: '/srv/bricks', mountPoint: '/', keepFreePercent: 10 };

test.each([
  ['in the root slot', [root], true],
  ['without a slot', [], false],
  ['beside the root slot', [{ ...root, path: '/srv/other' }], false],
  ['in an ordinary slot with the mount /', [{ path: root.path, mountPoint: '/' }], false],
  ['where a disk belongs', [root, { path: '/srv', mountPoint: '/srv' }], false],
])('whether a brick is permitted %s', async (_, slots, isPermitted) => {
  expect(
    await isOfferedOnRoot('/srv/bricks/films-1', {
      slots: () => slots as OfferedSlot[],
      disks: { ...noDisks, fstabPath: '/nonexistent' },
    }),
  ).toBe(isPermitted);
});

test('the reserve is set before the forced add-brick', async () => {
  const info = glusterFixture('volume-info-after-busy.xml');
  const bricks = ['fx1:/srv/bricks/dist'];
  const { gluster, edges, close } = await openVerbs({
    info,
    answer: glusterFixture('add-brick.xml'),
    after: withBricks(info, bricks),
  });
  onTestFinished(close);
  const id = '428170b9-ae3c-412e-93d4-375eb2e34b6b' as VolumeId;
  const step = addBrickStep({ name: 'dist', id, brickCountBefore: 2 }, bricks);
  await runStep({ ...step, isForced: true, reservePercent: 10 }, edges);
  expect(gluster.changes().flat().join(' ')).toMatch(
    /set dist storage.reserve 10 .*add-brick dist \S+ force/,
  );
});
