// What is found about a volume whose bricks are all on root filesystems.

import { expect, test } from 'vitest';
import { belongsOnRoot } from '../../../../../coordinator/core/cluster/space/root-reserve.ts';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath } from '../../../../../shared/model/names.ts';
import { alikeServers, buildState, GiB, morning } from '../../../../support/clusters/cluster-builder.ts';
import { onRoots, type RootSpec } from '../../../../support/clusters/root-disks.ts';

function findings(freePercent: number, reserve: string | null, root: RootSpec = {}) {
  const bricks = [1, 2, 3].map((number) => `gluster${number}:root/v`);
  const state = buildState(
    {
      servers: alikeServers(3, { root: { freePercent } }),
      volumes: { vol1: { kind: 'replicate', members: 3, bricks, reserve } },
    },
    { change: onRoots(root) },
  );
  return reconcile(state, morning).findings;
}
const remedyOf = (code: string, found: ReturnType<typeof findings>) =>
  found.find((each) => each.code === code)?.remedy;

test('with a reserve and free space, nothing needs attention', () => {
  expect(findings(60, '10').filter(({ severity }) => severity !== 'info')).toEqual([]);
});

test.each([
  [60, null, /^Reserve 10% .* mortar repair /],
  [60, 25, /^Reserve 25% .* mortar repair /],
  [9, null, /mortar volume replace-brick vol1/],
])('without a reserve, %i percent free and %s kept, the remedy is %s', (free, keepFreePercent, remedy) => {
  expect(remedyOf('brick-on-root', findings(free, null, { keepFreePercent }))).toMatch(remedy);
});

test.each([
  [30, 40, /\/var\/log/],
  [1, 70, /mortar volume show vol1/],
  [1, 5, /largest directories/],
])('a full root with %i GiB of logs and %i GiB of bricks has the remedy %s', (logs, bricks, remedy) => {
  const usage = { logBytes: logs * GiB, bricks: { bytes: bricks * GiB, otherBytes: (88 - bricks) * GiB } };
  expect(remedyOf('root-low-on-space', findings(12, '10', { filesystem: { usage } }))).toMatch(remedy);
});

test('the blocks that ext4 reserves for root count as free', () => {
  expect(
    remedyOf('root-low-on-space', findings(12, '10', { filesystem: { rootFreeBytes: 5 * GiB } })),
  ).toBeUndefined();
});

test('a directory that a forced start has marked below an unmounted disk is not a brick', () => {
  const codes = findings(60, null, { keepFreePercent: null, brick: { isUp: false, isBlank: true } }).map(
    ({ code }) => code,
  );
  expect(codes).toContain('brick-unmounted');
  expect(codes).not.toContain('brick-on-root');
});

test.each([
  [1000, 99, expect.stringContaining('--inodes')],
  [1000, 100, undefined],
  [0, 0, undefined],
])('the warning about a root with %i inodes, %i of them free', (inodes, inodesFree, remedy) => {
  expect(remedyOf('root-low-on-space', findings(60, '10', { filesystem: { inodes, inodesFree } }))).toEqual(
    remedy,
  );
});

const above = '/bricks' as AbsolutePath;

test.each<[string, RootSpec]>([
  ['fstab', { brick: { missingDisk: above } }],
  ['a slot', { slot: { mountPoint: above, keepFreePercent: undefined as never } }],
])('a brick that runs on the root where %s expects a disk lacks that disk', (_, root) => {
  const found = findings(60, null, root);
  expect(remedyOf('brick-unmounted', found)).toContain('would hide the newest files');
  expect(remedyOf('brick-on-root', found)).toBeUndefined();
});

test.each([
  ['/bricks/root', true],
  ['/bricks', false],
])('whether /bricks/root/v belongs to the root slot %s: %s', (path, belongs) => {
  const slot = { path: path as AbsolutePath };
  const emptied = findings(60, '10', { slot, brick: { isUp: false, isBlank: true } });
  expect(emptied.some(({ code }) => code === 'disk-replaced')).toBe(belongs);
  const state = buildState(
    {
      servers: alikeServers(2, { root: {}, b1: {} }),
      volumes: { vol1: { kind: 'replicate', members: 2, bricks: ['gluster1:root/v', 'gluster2:b1/v'] } },
    },
    { change: onRoots({ slot }) },
  );
  const { bricks } = viewCluster(state, morning).volumes[0]!.subvolumes[0]!;
  expect(belongsOnRoot(bricks[0]!, bricks)).toBe(belongs);
});

test.each([
  ['replicate', 3, 60, /mortar volume replace-brick/],
  ['replicate', 2, 60, /mortar repair brick-on-root/],
  ['arbiter', 3, 60, /mortar repair brick-on-root/],
  ['disperse', 3, 60, /mortar repair brick-on-root/],
  ['arbiter', 3, 9, /mortar volume grow/],
] as const)(
  'a replacement is advised only if the set can spare the brick: %s of %i with %i percent free',
  (kind, members, freePercent, remedy) => {
    const bricks = ['gluster1:root/v', 'gluster2:b1/v', 'gluster3:b1/v'].slice(0, members);
    const servers = alikeServers(3, { root: { freePercent }, b1: { freePercent: 60 } });
    const volumes = { vol1: { kind, members, bricks, reserve: null } };
    const state = buildState({ servers, volumes }, { change: onRoots({}) });
    expect(remedyOf('brick-on-root', reconcile(state, morning).findings)).toMatch(remedy);
  },
);
