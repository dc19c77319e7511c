// No plan puts a brick on a slot that refuses I/O which the other bricks take.
import { describe, expect, test } from 'vitest';
import { whyCheckFails } from '../../../../coordinator/core/execution/repeat-checks.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { placeVolume } from '../../../../coordinator/core/placement/place-bricks.ts';
import type { Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import { isAdding, newBricksOf } from '../../../../shared/model/plan/step.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { lostSubject, newDevice, reportingLost, withLostDisk } from '../../../support/clusters/lost-disks.ts';
import { createPoolMembers } from '../../../support/clusters/pool-members.ts';
import { previewRepair } from '../../../support/plans/repairs.ts';
import { brick, dead, quiet, replica, third } from '../../../support/plans/replacement-cases.ts';

const volume = 'vol1' as VolumeName;
const grow: PlanRequest = { kind: 'grow', volume };
const large: DiskSpec = { sectorBytes: 4096 };
const whyLarge = 'it has sectors of 4096 bytes, but the bricks of vol1 have sectors of 512 bytes';

function preview(cluster: ClusterSpec, request = grow): Preview {
  const found = previewRequest(buildState(cluster, quiet), request, morning);
  if ('notFound' in found) throw new Error(found.notFound);
  return found;
}

function withSpare(old: DiskSpec, spare: DiskSpec, options = {}): ClusterSpec {
  const { servers, volumes } = replica(alikeServers(3, { b1: { freePercent: 60, ...old }, b2: spare }));
  return { servers, volumes: { vol1: { ...volumes.vol1, options } } };
}

describe('an expansion', () => {
  test.each<[string, DiskSpec, DiskSpec, string]>([
    ['larger sectors', {}, large, whyLarge],
    ['larger sectors on a blank disk', {}, { ...large, isBlank: true }, whyLarge],
    ['no ACLs', {}, { type: 'zfs', options: ['noacl'] }, 'the mount option noacl'],
    ['no attributes', {}, { type: 'zfs', options: ['noxattr'] }, 'the mount option noxattr'],
    ['names without case', {}, { type: 'zfs', options: ['caseinsensitive'] }, 'case-sensitive names'],
    ['smaller attributes', {}, { type: 'ext4' }, 'ext4 with extended attributes of up to 4 KiB'],
    ['smaller files', { type: 'ext4' }, { type: 'ext3' }, 'ext3 with files of up to 2 TiB'],
  ])('refuses %s, and says why', (_, old, spare, words) => {
    const { plan, decision } = preview(withSpare(old, spare));
    expect(plan).toBeNull();
    expect(decision.sentence).toContain(words);
    expect(decision.candidates.filter(({ slot }) => slot === '/bricks/b2')).toMatchObject(
      Array(3).fill({ verdict: 'refused', reason: expect.stringContaining(words) }),
    );
  });

  test.each<[string, DiskSpec, DiskSpec, object]>([
    ['the same sectors', large, large, {}],
    ['smaller sectors', large, {}, {}],
    ['a blank disk beside ext4', { type: 'ext4' }, { isBlank: true }, {}],
    ['larger sectors if clients send no direct I/O', {}, large, { 'network.remote-dio': 'enable' }],
    ['anything if the check is off', {}, { ...large, type: 'ext4' }, { 'user.mortar-check-io': 'off' }],
  ])('takes %s', (_, old, spare, options) => {
    expect(preview(withSpare(old, spare, options)).plan?.steps.flatMap(newBricksOf)).toHaveLength(3);
  });

  test('takes what an older subvolume has limited the volume to', () => {
    const bricks = ['gluster1:b1/a', 'gluster1:b2/b'];
    const servers = { gluster1: { b1: {}, b2: large, b3: large } };
    const { plan } = preview({ servers, volumes: { vol1: { kind: 'distribute', members: 1, bricks } } });
    expect(plan?.steps.flatMap(newBricksOf)).toEqual([brick('gluster1', '/bricks/b3/vol1-3')]);
  });

  test('puts an arbiter on large sectors and ext4, but not on a slot without ACLs', () => {
    const isPlaced = (b2: DiskSpec): boolean => {
      const servers = { ...alikeServers(2, { b1: {}, b2: {} }), gluster3: { b1: {}, b2 } };
      const { decision } = preview(replica(servers, 3, 'arbiter'));
      const own = decision.candidates.find(({ server, slot }) => `${server}${slot}` === 'gluster3/bricks/b2');
      return own?.verdict !== 'refused';
    };
    expect([isPlaced({ ...large, type: 'ext4' }), isPlaced({ options: ['noacl'] })]).toEqual([true, false]);
  });
});

describe.each<[string, (spare: DiskSpec) => ClusterSpec, (cluster: ClusterSpec) => Preview]>([
  ['an expansion', (spare) => withSpare({}, spare), preview],
  [
    'a replacement',
    (b2) => replica({ ...alikeServers(2, { b1: {} }), gluster3: { ...dead, b2 } }),
    (cluster) => preview(cluster, { kind: 'replace-brick', volume, brick: third, onto: null }),
  ],
  [
    'a retirement that moves a whole subvolume',
    (b2) => replica({ gluster1: { b1: {} }, gluster2: { b1: {}, b2 }, gluster3: { b2 } }, 2),
    (cluster) => preview(cluster, { kind: 'retire', server: 'gluster1' as ServerName }),
  ],
  [
    'a retirement',
    (b1) => replica({ ...alikeServers(3, { b1: {} }), gluster4: { b1 } }),
    (cluster) => preview(cluster, { kind: 'retire', server: 'gluster3' as ServerName }),
  ],
])('%s', (_, clusterWith, ask) => {
  test('is refused on larger sectors', () => {
    const { plan, decision } = ask(clusterWith(large));
    expect([plan, JSON.stringify(decision)]).toEqual([null, expect.stringContaining(whyLarge)]);
  });

  test('waits if the disk has changed since the approval', () => {
    const plan = present(ask(clusterWith({})).plan, 'a plan');
    const why = (spare: DiskSpec) => {
      const state = buildState(clusterWith(spare), quiet);
      return whyCheckFails(
        present(plan.steps.find(isAdding), 'a step'),
        plan,
        viewCluster(state, morning),
        state,
      );
    };
    expect([why({}), why(large)]).toEqual([null, expect.stringContaining(whyLarge)]);
  });
});

test('the third brick of a replica 2 volume can only be an arbiter on larger sectors', () => {
  const state = buildState(replica({ ...alikeServers(2, { b1: {} }), gluster3: { b1: large } }, 2));
  const ask = (add: 'arbiter' | 'copy') => previewRepair(state, 'two-copies', 'vol1', { add }).decision;
  expect([ask('arbiter').kind, ask('copy').sentence]).toEqual([
    'proposed',
    expect.stringContaining(whyLarge),
  ]);
});

test('a dead disk gets no successor with larger sectors', () => {
  const state = buildState(withLostDisk({}), { ...quiet, change: reportingLost('failed', large) });
  const { plan, decision } = previewRepair(state, 'disk-failed', lostSubject, { device: newDevice });
  expect([plan, decision.sentence]).toEqual([null, expect.stringContaining(whyLarge)]);
});

describe('a new volume', () => {
  function place(servers: ClusterSpec['servers']) {
    const cluster = viewCluster(buildState({ servers, volumes: {} }), morning);
    const shape = { members: 2, data: 2, arbiters: 0, dataBricks: 1 };
    const wanted = { name: volume, shape, sizeBytes: 50 * GiB, pool: createPoolMembers(cluster) };
    const { sets, missing } = placeVolume({ cluster, reserved: [], minFreePercent: 20 }, wanted);
    return (
      missing ?? sets.flatMap(({ bricks }) => bricks.map(({ slot }) => slot.filesystem?.sectorBytes ?? 512))
    );
  }
  const fuller = { freePercent: 80 };

  test.each<[ClusterSpec['servers'], number]>([
    [{ gluster1: { b1: {} }, gluster2: { b1: large, b2: fuller } }, 512],
    [{ gluster1: { b1: {}, b2: { ...large, ...fuller } }, gluster2: { b1: large } }, 4096],
  ])('gets sectors of one size (%#)', (servers, bytes) => {
    expect(place(servers)).toEqual([bytes, bytes]);
  });

  test('is refused if it would need both', () => {
    expect(place({ gluster1: { b1: {} }, gluster2: { b1: large } })).toContain(
      'it has sectors of 4096 bytes, but other bricks of vol1 would have sectors of 512 bytes',
    );
  });

  test('may mix types, which its plan names', () => {
    expect(place({ gluster1: { b1: {} }, gluster2: { b1: { type: 'ext4' } } })).toEqual([512, 512]);
  });
});
