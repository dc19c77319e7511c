// Arbiters of one volume on one filesystem, in every kind of plan. A proposed plan has passed the independent checks.

import { describe, expect, test } from 'vitest';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { placeVolume } from '../../../../coordinator/core/placement/place-bricks.ts';
import { checkGrowth } from '../../../../coordinator/core/plans/checks/check-growth.ts';
import type { PlanFor, Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import { newBricksOf } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { diskSupply } from '../../../support/clusters/disk-supply.ts';
import { lostSubject, newDevice, reportingLost } from '../../../support/clusters/lost-disks.ts';
import { createPoolMembers } from '../../../support/clusters/pool-members.ts';
import { approveRepair, previewRepair } from '../../../support/plans/repairs.ts';
import { brick, quiet } from '../../../support/plans/replacement-cases.ts';
import { createPool, runToEnd, stateOf } from '../../../support/plans/simulated-pool.ts';

const volume = 'vol1' as VolumeName;
const setOn = (disk: string, name: string) => [
  `gluster1:${disk}/${name}`,
  `gluster2:${disk}/${name}`,
  `gluster3:b1/${name}`,
];

/** A nearly full volume on two storage servers with spare disks, whose arbiter has only `small`. */
function nearlyFull(small: DiskSpec, name = 'a'): ClusterSpec {
  return {
    servers: {
      ...alikeServers(2, { b1: { freePercent: 2 }, b2: { freePercent: 30 }, b3: { freePercent: 30 } }),
      gluster3: { b1: small },
    },
    volumes: { vol1: { kind: 'arbiter', members: 3, bricks: setOn('b1', name) } },
  };
}

/** Two subvolumes whose arbiters are on the first disk of gluster3. */
function twoSets(others: ClusterSpec['servers']): ClusterSpec {
  return {
    servers: { ...alikeServers(2, { b1: {}, b2: {} }), gluster3: { b1: { sizeGiB: 5 } }, ...others },
    volumes: { vol1: { kind: 'arbiter', members: 3, bricks: [...setOn('b1', 'a'), ...setOn('b2', 'b')] } },
  };
}

function preview(cluster: ClusterSpec, request: PlanRequest = { kind: 'grow', volume }): Preview {
  const found = previewRequest(buildState(cluster), request, morning);
  if ('notFound' in found) throw new Error(found.notFound);
  return found;
}

function placesOn(server: string, { plan, decision }: Preview): string[] {
  expect([decision.kind, decision.reasons]).toEqual(['proposed', expect.anything()]);
  return present(plan, 'a plan')
    .steps.flatMap(newBricksOf)
    .flatMap(({ host, path }) => (host === server ? path : []));
}

function carriedOut(cluster: ClusterSpec, previewed: Preview): string {
  const pool = createPool(cluster);
  const record = approveRepair(stateOf(pool), previewed);
  pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, record]]) };
  return runToEnd(pool).status;
}

describe('an expansion', () => {
  test.each<[string, DiskSpec, number]>([
    ['room for all', { sizeGiB: 5 }, 2],
    ['the size for two', { sizeGiB: 2.5 }, 1],
    ['the inodes for one more', { sizeGiB: 5, freeInodesPercent: 25 }, 1],
    ['the bytes for one more', { sizeGiB: 5, freePercent: 40 }, 1],
  ])('adds arbiters to a disk with %s', (_, small, count) => {
    const previewed = preview(nearlyFull(small));
    expect(placesOn('gluster3', previewed)).toEqual(
      ['/bricks/b1/vol1-2', '/bricks/b1/vol1-3'].slice(0, count),
    );
    expect(carriedOut(nearlyFull(small), previewed)).toBe('done');
  });

  test('gives each arbiter its own directory if a name is taken', () => {
    expect(placesOn('gluster3', preview(nearlyFull({ sizeGiB: 5 }, 'vol1-2')))).toEqual([
      '/bricks/b1/vol1-3',
      '/bricks/b1/vol1-4',
    ]);
  });

  test.each<[DiskSpec, string]>([
    [{ sizeGiB: 1.5 }, 'each needs 1 GiB of its 1.5 GiB'],
    [{ sizeGiB: 5, freeInodesPercent: 15 }, 'another needs 100000 inodes'],
    [{ sizeGiB: 5, freePercent: 25 }, 'above the threshold of free space'],
  ])('refuses %j: %s', (small, words) => {
    const { plan, decision } = preview(nearlyFull(small));
    expect(plan).toBeNull();
    expect(decision.candidates.find(({ server }) => server === 'gluster3')?.reason).toContain(words);
  });

  test('asks a provider for no disk for the arbiter', () => {
    const full = nearlyFull({ sizeGiB: 5 });
    const servers = { ...full.servers, ...alikeServers(2, { b1: { freePercent: 2 } }) };
    const state = buildState({ ...full, servers }, { rest: { diskSupply } });
    const { plan } = previewRequest(state, { kind: 'grow', volume }, morning) as Preview;
    expect(plan?.steps.map(({ kind, server }) => `${kind} ${server}`)).toEqual([
      'provide-disk gluster1',
      'provide-disk gluster2',
    ]);
  });

  test('puts no arbiter beside data', () => {
    const { candidates } = preview(nearlyFull({})).decision;
    expect(
      candidates
        .filter(({ slot }) => slot === '/bricks/b1')
        .map(({ server, verdict }) => `${server} ${verdict}`)
        .sort(),
    ).toEqual(['gluster1 refused', 'gluster2 refused', 'gluster3 chosen']);
  });

  const withData = {
    ...nearlyFull({}),
    volumes: { vol1: { kind: 'arbiter' as const, members: 3, bricks: setOn('b1', 'a').reverse() } },
  };
  test.each<[string, ClusterSpec]>([
    ['too small for 3 arbiters', nearlyFull({ sizeGiB: 2.5 })],
    ['too few free inodes for 3 arbiters', nearlyFull({ sizeGiB: 5, freeInodesPercent: 15 })],
    ['would share a filesystem with gluster3:/bricks/b1/a', withData],
  ])('is stopped by the independent check: %s', (words, changed) => {
    const plan = preview(nearlyFull({ sizeGiB: 5 })).plan as PlanFor<'grow'>;
    const cluster = viewCluster(buildState(changed), morning);
    const violations = checkGrowth(plan, {
      cluster,
      volume: present(cluster.volumes[0], 'vol1'),
      policy: defaultPolicy,
    });
    expect(violations).toContainEqual({ law: 3, sentence: expect.stringContaining(words) });
  });
});

test.each([3, 100])('a new volume has all arbiters on the only disk of a server, of %i GiB', (sizeGiB) => {
  const servers = { ...alikeServers(2, { b1: {}, b2: {}, b3: {} }), gluster3: { b1: { sizeGiB } } };
  const cluster = viewCluster(buildState({ servers, volumes: {} }), morning);
  const shape = { members: 3, data: 2, arbiters: 1, dataBricks: 1 };
  const wanted = { name: volume, shape, sizeBytes: 180 * GiB, pool: createPoolMembers(cluster) };
  const { sets } = placeVolume({ cluster, reserved: [], minFreePercent: 20 }, wanted);
  expect(sets.map(({ bricks }) => bricks.at(-1)?.server)).toEqual(Array(3).fill('gluster3'));
});

test('all subvolumes of a replica 2 volume get their arbiters on one disk', () => {
  const bricks = [...setOn('b1', 'a'), ...setOn('b2', 'b')].filter((each) => !each.startsWith('gluster3'));
  const cluster: ClusterSpec = {
    ...twoSets({}),
    volumes: { vol1: { kind: 'replicate', members: 2, bricks } },
  };
  const previewed = previewRepair(buildState(cluster), 'two-copies', 'vol1');
  expect(placesOn('gluster3', previewed)).toEqual(['/bricks/b1/vol1-1', '/bricks/b1/vol1-2']);
  expect(carriedOut(cluster, previewed)).toBe('done');
});

test('the arbiters of a dead disk move to its successor together', () => {
  const cluster = twoSets({ gluster3: { b1: { isMounted: false, isDown: true } } });
  const state = buildState(cluster, { ...quiet, change: reportingLost('failed') });
  const previewed = previewRepair(state, 'disk-failed', lostSubject, { device: newDevice });
  expect(placesOn('gluster3', previewed)).toEqual(['/bricks/b1/vol1-1', '/bricks/b1/vol1-2']);
  expect(approveRepair(state, previewed).status).toBe('running');
});

test('the arbiters of a retired server move to one disk', () => {
  const cluster = twoSets({
    gluster3: { b1: { sizeGiB: 5, isDown: true } },
    gluster4: { b1: { sizeGiB: 5 } },
  });
  const previewed = preview(cluster, { kind: 'retire', server: 'gluster3' as ServerName });
  expect(previewed.plan?.steps.flatMap(newBricksOf)).toEqual([
    brick('gluster4'),
    brick('gluster4', '/bricks/b1/vol1-2'),
  ]);
});

test('an arbiter that works is not replaced on its own filesystem', () => {
  const request = {
    kind: 'replace-brick',
    volume,
    brick: brick('gluster3', '/bricks/b1/b'),
    onto: null,
  } as const;
  const { plan, decision } = preview(twoSets({}), request);
  expect(plan).toBeNull();
  expect(decision.candidates.find(({ server }) => server === 'gluster3')?.reason).toContain(
    'already holds the brick /bricks/b1/b',
  );
});
