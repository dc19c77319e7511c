// The blank disks that no-room-to-grow offers for a full volume with three copies.
import { expect, test } from 'vitest';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import type { SeenDisk } from '../../../../shared/model/report/disk.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { reportingDisks, seenDisk } from '../../../support/clusters/seen-disks.ts';

const blank = [seenDisk('sdx'), seenDisk('sdy'), seenDisk('sdz')];

/** gluster1 and gluster2 have three blank disks each. */
function offered(gluster3: SeenDisk[], { spare = {}, excludeServers = [] as ServerName[] } = {}) {
  const b1 = { freePercent: 15 };
  const placement = { ...defaultPolicy.placement, excludeServers };
  const state = buildState(
    {
      servers: { ...alikeServers(2, { b1 }), gluster3: { b1, ...spare } },
      volumes: {
        vol1: { kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/vol1-1`) },
      },
    },
    {
      policies: { vol1: { mode: 'plan', holdSeconds: 0, placement } },
      change: reportingDisks({ gluster1: blank, gluster2: blank, gluster3 }),
    },
  );
  const finding = reconcile(state, morning).findings.find(({ code }) => code === 'no-room-to-grow');
  expect(finding).toBeDefined();
  return finding?.actions?.find((action) => action.kind === 'add-disks');
}

test('only as many disks as the expansion needs', () => {
  const disks = [1, 2, 3].map((n) => `gluster${n}:/dev/sdx`);
  expect(offered(blank)).toEqual({ kind: 'add-disks', disks, command: `mortar disk add ${disks.join(' ')}` });
});

test.each([[[]], [blank]])('a server with a free slot needs no disk (%#)', (disks) => {
  expect(offered(disks, { spare: { b2: {} } })?.disks).toEqual(['gluster1:/dev/sdx', 'gluster2:/dev/sdx']);
});

test.each([
  ['no disk', []],
  ['a disk with data', [seenDisk('sdx', { isBlank: false })]],
  ['a disk with defects', [seenDisk('sdx', { smart: { health: 'warning', detail: null } })]],
  ['a tiny disk', [seenDisk('sdx', { sizeBytes: 1024 ** 2 })]],
  ['a disk with larger sectors', [seenDisk('sdx', { sectorBytes: 4096 })]],
  ['a blank logical volume', [seenDisk('dm-3')]],
])('none if the third server has %s', (_, disks) => {
  expect(offered(disks)).toBeUndefined();
});

test('none if the policy excludes the third server', () => {
  expect(offered(blank, { excludeServers: ['gluster3' as ServerName] })).toBeUndefined();
});
