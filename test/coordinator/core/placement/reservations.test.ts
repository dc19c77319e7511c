// What plans in flight keep for themselves: those under way for certain, proposals only before younger ones.
import { expect, test } from 'vitest';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { plannedPlaces, reservationsFor } from '../../../../coordinator/core/placement/reservations.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type {
  AbsolutePath,
  PeerUuid,
  ServerName,
  VolumeId,
  VolumeName,
} from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import type { PlanRecord, PlanStatus } from '../../../../shared/model/plan/plan.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { makeVolume } from '../../../support/reports/make-volume.ts';
import { samplePlan } from '../../store/samples.ts';

function recordOf(volume: string, status: PlanStatus, writtenAt: number): PlanRecord {
  const record = samplePlan(writtenAt, status);
  const goal = {
    ...record.plan.goal,
    volume: volume as VolumeName,
    volumeId: volumeId(volume),
  };
  const before = { subvolumes: 1, bricks: 1, sizeBytes: 1000, freeBytes: 0 };
  const after = { subvolumes: 2, bricks: 2, sizeBytes: 2000, freeBytes: 1000 };
  return { ...record, plan: { ...record.plan, goal, before, after } };
}

function volumeId(name: string): VolumeId {
  return `0b7b1c5e-0000-4000-8000-00000000000${name.length}` as VolumeId;
}

const volume: Volume = { ...makeVolume({ kind: 'distribute', bricks: 1 }), id: volumeId('own') };
const noCluster = viewCluster(buildState({ servers: {}, volumes: {} }), morning);
const place = { server: 'gluster1', mountPoint: '/bricks/b1', volume: 'other', bytes: 500 };

test.each<[string, PlanRecord, PlanRecord | undefined, unknown[]]>([
  ['a running plan', recordOf('other', 'running', 9), undefined, [{ ...place, isProposal: false }]],
  ['a paused plan', recordOf('other', 'paused', 9), undefined, [{ ...place, isProposal: false }]],
  ['a proposal', recordOf('other', 'proposed', 9), undefined, [{ ...place, isProposal: true }]],
  [
    'a proposal older than the own',
    recordOf('other', 'proposed', 1),
    recordOf('own', 'proposed', 2),
    [{ ...place, isProposal: true }],
  ],
  ['a proposal younger than the own', recordOf('other', 'proposed', 3), recordOf('own', 'proposed', 2), []],
  ['the own proposal', recordOf('own', 'proposed', 1), undefined, []],
  ['a plan that is done', recordOf('other', 'done', 1), undefined, []],
])('%s', (_, record, own, expected) => {
  expect(reservationsFor(noCluster, volume, [record], own)).toEqual(expected);
});

test('the new subvolume of each volume of a server that is retired keeps its own place', () => {
  const record = samplePlan(1, 'running');
  const added = (name: string, disk: string): Step[] => {
    const brick = { host: 'gluster1' as ServerName, path: `/bricks/${disk}/${name}-2` as AbsolutePath };
    const { host: server, path } = brick;
    const of = { server, volume: name as VolumeName, volumeId: volumeId(name) };
    const mountPoint = `/bricks/${disk}` as AbsolutePath;
    return [
      { kind: 'make-brick-directory', server, mountPoint, path },
      { kind: 'add-brick', ...of, brickCountBefore: 1, bricks: [brick] },
    ];
  };
  const names = ['one', 'three'];
  const volumes = names.map((name) => ({ volume: name as VolumeName, volumeId: volumeId(name) }));
  const goal = { kind: 'retire' as const, server: 'gluster2' as ServerName, peer: 'x' as PeerUuid, volumes };
  const space = { subvolumes: 2, bricks: 2, sizeBytes: 2000, freeBytes: 1000 };
  const steps = [...added('one', 'b1'), ...added('three', 'b2')];
  const plan = { ...record.plan, goal, before: space, after: space, steps };
  expect(reservationsFor(noCluster, volume, [{ ...record, plan }], undefined)).toEqual([
    { ...place, volume: 'one', isProposal: false },
    { ...place, mountPoint: '/bricks/b2', volume: 'three', isProposal: false },
  ]);
});

test('a retirement keeps no place for a brick that is filled', () => {
  const record = samplePlan(1, 'running');
  const replaced = (disk: string): Step[] => {
    const brick = { host: 'gluster1' as ServerName, path: `/bricks/${disk}/other-1` as AbsolutePath };
    const of = { server: brick.host, volume: 'other' as VolumeName, volumeId: volumeId('other') };
    const mountPoint = `/bricks/${disk}` as AbsolutePath;
    return [
      { kind: 'make-brick-directory', server: brick.host, mountPoint, path: brick.path },
      { kind: 'heal', ...of, brick },
    ];
  };
  const placesAfter = (done: number) => {
    const steps = [...replaced('b1'), ...replaced('b2')];
    const progress = steps.map((_, at) => ({
      ...record.steps[0]!,
      status: at < done ? ('done' as const) : ('waiting' as const),
    }));
    const retirement = { ...record, plan: { ...record.plan, steps }, steps: progress };
    return reservationsFor(noCluster, volume, [retirement], undefined).map(({ mountPoint }) => mountPoint);
  };
  expect(placesAfter(1)).toEqual(['/bricks/b1', '/bricks/b2']);
  expect(placesAfter(2)).toEqual(['/bricks/b2']);
});

/** What the plan for `request` reserves for each of its bricks, in GiB. */
function reservedGiB(spec: ClusterSpec, request: PlanRequest): number[] {
  const state = buildState(spec);
  const preview = previewRequest(state, request, morning);
  if ('notFound' in preview || preview.plan === null) throw new Error(JSON.stringify(preview));
  const cluster = viewCluster(state, morning);
  const records = [proposePlan(preview.plan)];
  const reserved = reservationsFor(cluster, volume, records, undefined);
  expect(plannedPlaces(records, cluster)).toEqual(reserved);
  return reserved.map(({ bytes }) => Number((bytes / GiB).toFixed(1)));
}

const vol1 = 'vol1' as VolumeName;
const onThree = (disk: string, name: string) => [1, 2, 3].map((n) => `gluster${n}:${disk}/${name}-1`);
const disperse = { kind: 'disperse', members: 3, redundancy: 1 } as const;
const arbiter = { kind: 'arbiter', members: 3 } as const;

test.each<[string, Omit<VolumeSpec, 'bricks'>, number[]]>([
  ['replica 3', { kind: 'replicate', members: 3 }, [50, 50, 50]],
  ['disperse 2+1', disperse, [50, 50, 50]],
  ['replica 2 with an arbiter', arbiter, [50, 50, 0.5]],
])('a new brick of %s reserves what it will hold itself', (_, shape, expected) => {
  const servers = alikeServers(3, { b1: { freePercent: 5 }, b2: {} });
  const volumes = { vol1: { ...shape, bricks: onThree('b1', 'vol1') } };
  expect(reservedGiB({ servers, volumes }, { kind: 'grow', volume: vol1 })).toEqual(expected);
});

test('the replacement of an arbiter reserves no copy of the files', () => {
  const servers = alikeServers(4, { b1: { freePercent: 40 } });
  servers.gluster3 = { b1: { isDown: true } };
  servers.gluster4 = { b1: {} };
  const volumes = { vol1: { ...arbiter, bricks: onThree('b1', 'vol1') } };
  const brick = { host: 'gluster3' as ServerName, path: '/bricks/b1/vol1-1' as AbsolutePath };
  const request = { kind: 'replace-brick', volume: vol1, brick, onto: null } as const;
  expect(reservedGiB({ servers, volumes }, request)).toEqual([0.6]);
});

test('a subvolume that takes over from another reserves the content of that one', () => {
  const servers = alikeServers(4, { b1: { freePercent: 40 }, b2: { freePercent: 90 }, b3: {}, b4: {} });
  const volumes = {
    vol1: { ...disperse, bricks: onThree('b1', 'vol1') },
    vol2: { ...disperse, bricks: onThree('b2', 'vol2') },
  };
  const request = { kind: 'retire', server: 'gluster3' as ServerName } as const;
  expect(reservedGiB({ servers, volumes }, request)).toEqual([60, 60, 60, 10, 10, 10]);
});

test('the arbiters of a retired server fit on one small disk', () => {
  const servers = alikeServers(2, { b1: { freePercent: 40 }, b2: { freePercent: 40 } });
  servers.gluster3 = { b1: { isDown: true }, b2: { isDown: true } };
  servers.gluster4 = { b1: { sizeGiB: 10 } };
  const volumes = {
    vol1: { ...arbiter, bricks: onThree('b1', 'vol1') },
    vol2: { ...arbiter, bricks: onThree('b2', 'vol2') },
  };
  const request = { kind: 'retire', server: 'gluster3' as ServerName } as const;
  expect(reservedGiB({ servers, volumes }, request)).toEqual([0.6, 0.6]);
});
