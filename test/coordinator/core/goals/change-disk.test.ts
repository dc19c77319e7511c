// Enlarging and removing disks that Mortar has created.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { whyDiskNeeded } from '../../../../coordinator/core/gates/unused-disk.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath, ServerName } from '../../../../shared/model/names.ts';
import { describeStep } from '../../../../shared/model/plan/step.ts';
import { buildState, GiB, morning, onServer, seenValue } from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { diskSupply, providedDisk } from '../../../support/clusters/disk-supply.ts';
import { cluster } from '../../../support/plans/decided-growth.ts';

/** The preview for the disk on gluster1:/bricks/mortar-1, which its server reports like this. */
function previewChange(sizeBytes: number | null, disk: DiskSpec, rest: Partial<State> = {}) {
  const spec = cluster(50, {});
  const servers = { ...spec.servers, gluster1: { b1: {}, 'mortar-1': disk } };
  const providedDisks = new Map([providedDisk('gluster1', 1)]);
  const state = buildState({ ...spec, servers }, { rest: { diskSupply, providedDisks, ...rest } });
  const place = { server: 'gluster1' as ServerName, mountPoint: '/bricks/mortar-1' as AbsolutePath };
  return previewRequest(state, { kind: 'change-disk', ...place, sizeBytes }, morning);
}

/** The decision and the steps of that preview, in words. */
function preview(...args: Parameters<typeof previewChange>) {
  const found = previewChange(...args);
  if ('notFound' in found) return found.notFound;
  return [found.decision.kind, found.decision.sentence, ...(found.plan?.steps.map(describeStep) ?? [])];
}

test('a blank disk can be removed', () => {
  expect(preview(null, { isBlank: true })).toEqual([
    'proposed',
    'the disk of gluster1:/bricks/mortar-1 can be removed',
    'remove the disk mortar-gluster1-known-1 of gluster1',
  ]);
});

test('a mounted disk is not removed, and the command to unmount it is shown', () => {
  const [kind, sentence] = preview(null, {});
  expect(kind).toBe('blocked');
  expect(sentence).toContain("unmount it on gluster1: systemctl disable --now 'bricks-mortar\\x2d1.mount'");
});

test('a disk is not removed while its server does not know what is on it, or a brick belongs there', () => {
  const spec = cluster(50, {});
  const disks = { b1: {}, 'mortar-1': { isBlank: true } };
  const why = (mountPoint: string, sections = {}) => {
    const spec1 = { ...spec, servers: { ...spec.servers, gluster1: disks } };
    const view = viewCluster(buildState(spec1, { change: onServer('gluster1', () => sections) }), morning);
    return whyDiskNeeded(view, { server: 'gluster1' as ServerName, mountPoint: mountPoint as AbsolutePath });
  };
  const failed = { kind: 'failed', failedAt: morning, code: 'x', message: 'it hangs', lastSeenAt: null };
  expect(why('/bricks/mortar-1')).toBeNull();
  expect(why('/bricks/mortar-1', { slots: failed })).toBe('gluster1 does not report what is on the disk');
  expect(why('/bricks/mortar-1', { filesystems: failed })).toBe(
    'gluster1 does not report what is on the disk',
  );
  expect(why('/bricks/b1')).toMatch(/^the brick \/bricks\/b1\/.+ of vol1 is on the disk$/);
});

test('a disk is enlarged while it is in use, within the cost limit', () => {
  expect(preview(200 * GiB, {})).toEqual([
    'proposed',
    'the disk of gluster1:/bricks/mortar-1 can be enlarged',
    'provide gluster1 with the disk mortar-gluster1-known-1 of 200 GiB',
  ]);
  const [kind, sentence] = preview(200 * GiB, {}, { diskSupply: { ...diskSupply, monthlyCost: 15 } });
  expect(kind).toBe('blocked');
  expect(sentence).toContain('would cost 20.00 EUR a month, and the limit disks.monthly_cost is 15.00 EUR');
});

test('an enlargement requires that the disk still exists', () => {
  expect(previewChange(200 * GiB, {})).toMatchObject({ plan: { steps: [{ mustExist: true }] } });
});

test('a disk that is only requested can be removed, but not enlarged', () => {
  const providedDisks = new Map([providedDisk('gluster1', 1, { state: 'requested' })]);
  for (const sizeBytes of [100 * GiB, 200 * GiB]) {
    expect(preview(sizeBytes, { isBlank: true }, { providedDisks })).toEqual([
      'blocked',
      'the disk of gluster1:/bricks/mortar-1 was requested, but its creation has not finished; to see why: mortar plans',
    ]);
  }
  expect(preview(null, { isBlank: true }, { providedDisks })[0]).toBe('proposed');
});

test('a disk does not shrink', () => {
  expect(preview(50 * GiB, {})).toEqual([
    'blocked',
    'the disk of gluster1:/bricks/mortar-1 has 100 GiB, and disks cannot shrink',
  ]);
});

test('a disk of the wanted size needs no change', () => {
  expect(preview(100 * GiB, {})).toEqual([
    'nothing-to-do',
    'the disk of gluster1:/bricks/mortar-1 already has 100 GiB',
  ]);
});

test('other disks are never changed', () => {
  const why = 'Mortar has not created a disk for gluster1:/bricks/mortar-1';
  expect(preview(null, { isBlank: true }, { providedDisks: new Map() })).toBe(why);
});

test.each([
  ['is mounted in another place', { deviceNumber: '252:0' }, 'disk-refused', /^the disk may be in use: /],
  ['does not respond, or has two paths', {}, 'disk-refused', /^the disk may be in use: /],
  ['cannot be checked', {}, 'unreadable', /^the state of the disk is unknown: /],
  ['no longer exists', { isMissing: true }, 'disk-refused', /^unused$/],
] as const)('whether a disk is needed that %s', (_, known, code, expected) => {
  const disks = { old: { isBlank: true, problem: { code, sentence: 'a problem' } } };
  const change = onServer('gluster1', ({ slots }) => {
    const value = seenValue(slots).map((slot) => ({
      ...slot,
      disk: { ...slot.disk, state: 'refused', deviceNumber: null, ...known },
    }));
    return { slots: { ...slots, value } as typeof slots };
  });
  const view = viewCluster(buildState({ servers: { gluster1: disks }, volumes: {} }, { change }), morning);
  const place = { server: 'gluster1' as ServerName, mountPoint: '/bricks/old' as AbsolutePath };
  expect(whyDiskNeeded(view, place) ?? 'unused').toMatch(expected);
});
