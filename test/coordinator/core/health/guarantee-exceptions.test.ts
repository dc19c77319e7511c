// In mode auto, no write fails while the volume has space. Where Mortar cannot relieve a full subvolume, a finding says what to do.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { previewGrowth } from '../../../../coordinator/core/growth/preview-growth.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import type { Policy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  autoBalance,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  seenValue,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { uneven } from '../../../support/plans/decided-growth.ts';

const balance = autoBalance;
const full = uneven(3, 90);
const name = 'vol1' as VolumeName;

function stateOf(cluster: ClusterSpec, spec: StateSpec = {}, policy: Partial<Policy> = {}): State {
  return buildState(cluster, { ...spec, policies: { vol1: { ...autoPolicy, balance, ...policy } } });
}

function fullWith(change: Partial<VolumeSpec>): ClusterSpec {
  return { ...full, volumes: { vol1: { ...(full.volumes.vol1 as VolumeSpec), ...change } } };
}

const findingOf = (state: State) =>
  reconcile(state, morning).findings.find(({ code }) => code === 'volume-full');
const previewOf = (state: State) => previewGrowth(state, viewCluster(state, morning), name);

const sharded = fullWith({ options: { 'features.shard': 'on' } });
const onUnsafeVersion = onServer('gluster1', ({ gluster }) => ({
  gluster: { kind: 'seen', seenAt: morning, value: { ...seenValue(gluster), version: '11.0' } },
}));
const withHeals = onServer('gluster1', ({ bricks }) => ({
  bricks: {
    ...{ kind: 'seen', seenAt: morning },
    value: seenValue(bricks).map((brick) => ({ ...brick, pendingHeals: 50 })),
  },
}));

test.each<[string, State, string, string]>([
  [
    'an offline server without bricks of the volume',
    stateOf({ ...full, servers: { ...full.servers, gluster3: {} } }, { silentMs: { gluster3: 600_000 } }),
    'no recent data from gluster3',
    'server-silent',
  ],
  [
    'a freeze',
    stateOf(full, { rest: { intent: { ...defaultClusterIntent, isFrozen: true } } }),
    'the cluster is frozen',
    'changes-frozen',
  ],
  ['a pending heal', stateOf(full, { change: withHeals }), 'pending heals', 'heals-waiting'],
])('%s is named as the obstacle, and has a finding of its own', (_, state, obstacle, code) => {
  expect(findingOf(state)?.sentence).toContain(obstacle);
  expect(reconcile(state, morning).findings.map((finding) => finding.code)).toContain(code);
});

test.each<[string, Partial<Policy>, string]>([
  ['a closed window', { window: { days: ['sun'], from: '02:00', to: '04:00' } }, 'volume rebalance vol1'],
  ['balance.mode=off', { balance: { ...balance, mode: 'off' } }, 'volume rebalance vol1'],
  ['balance.mode=plan', { balance: { ...balance, mode: 'plan' } }, 'plan show rebalance-vol1'],
])('with %s, the remedy leads to the rebalance', (_, policy, command) => {
  expect(findingOf(stateOf(full, {}, policy))?.remedy).toContain(`Run: mortar ${command}`);
});

describe.each<[string, State, string]>([
  ['is sharded', stateOf(sharded), 'vol1 is sharded'],
  ['is on GlusterFS 11.0', stateOf(full, { change: onUnsafeVersion }), 'gluster1 runs Gluster 11.0'],
])('a volume that %s', (_, state, reason) => {
  test('has a finding with the reason, and a remedy that moves no files', () => {
    expect(findingOf(state)).toMatchObject({
      sentence: expect.stringContaining(`its files cannot be moved: ${reason}`),
      remedy: expect.stringMatching(/enlarge the disks.*New bricks do not relieve/),
    });
  });

  test('is not offered a rebalance by the preview of an expansion', () => {
    expect(previewOf(state)?.decision.sentence).toContain(`its files cannot be moved: ${reason}`);
  });
});

test('the full subvolume of a sharded volume is expanded in place after its disks were enlarged', () => {
  const servers = alikeServers(2, { b1: { freePercent: 3, deviceGiB: 200 }, b2: { freePercent: 90 } });
  const steps = previewOf(stateOf({ ...sharded, servers }))?.plan?.steps ?? [];
  expect(steps.filter(({ kind }) => kind === 'grow-filesystem')).toHaveLength(2);
});

test('a volume that Mortar never changes is not offered a plan', () => {
  const state = stateOf(fullWith({ unsupported: [{ what: 'a thin arbiter', host: 'gluster3' }] }));
  expect(findingOf(state)?.remedy).toMatch(/Run: mortar findings volume-unsupported vol1$/);
});

test('the finding of a sharded volume warns of failing writes', () => {
  expect(findingOf(stateOf(sharded))?.remedy).toMatch(
    /^Writes can fail once a subvolume has less than 10% free/,
  );
});

test('a proposed expansion that moves files is shown before it is approved', () => {
  expect(findingOf(stateOf(uneven(3, 4), {}, { mode: 'plan' }))?.remedy).toMatch(
    /^Read the risks.*Run: mortar plan show grow-/,
  );
});
