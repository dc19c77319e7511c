// New volumes go to empty disks before those of other volumes, and each plan that makes volumes share a disk says so.

import { expect, test } from 'vitest';
import { previewDeclared } from '../../../../coordinator/core/declared/preview-declared.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { atOnce } from '../../../../shared/lib/in-parts.ts';
import type { DeclaredVolume } from '../../../../shared/model/declared/declared-volumes.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { brick } from '../../../support/plans/replacement-cases.ts';

const replicaOn = (disk: string, name: string): VolumeSpec => ({
  kind: 'replicate',
  members: 3,
  bricks: [1, 2, 3].map((number) => `gluster${number}:${disk}/${name}`),
});
const films = replicaOn('b1', 'films');
const large = { sizeGiB: 1000, freePercent: 99 };

/** The pieces of the preview that declares replica 3 volumes with these sizes in GiB; null for no size. */
function create(cluster: ClusterSpec, ...sizes: (number | null)[]) {
  const volumes = sizes.map(
    (size, at): DeclaredVolume => ({
      ...{ name: `new${at + 1}` as VolumeName, type: 'replica 3', tags: [], options: {} },
      ...(size === null ? { subvolumes: 1 } : { size: `${size}GiB` }),
    }),
  );
  const addresses = Object.keys(cluster.servers).map((name, at) => [name, `10.0.0.${at + 1}`]);
  const declared = { ...declare(Object.fromEntries(addresses)), volumes };
  return atOnce(previewDeclared(buildState(cluster, declaring(declared)), morning)).pieces;
}

function disksOf(plan: Plan | null | undefined): string[] {
  return present(plan, 'a plan')
    .steps.flatMap((step) =>
      step.kind === 'make-brick-directory' ? `${step.server.at(-1)}:${step.mountPoint.slice(-2)}` : [],
    )
    .sort();
}

const onAll = (...disks: string[]) => [1, 2, 3].flatMap((number) => disks.map((disk) => `${number}:${disk}`));

test.each<[string, ClusterSpec['servers'], number | null, string[]]>([
  ['are fuller', alikeServers(3, { b1: large, b2: { freePercent: 80 } }), 10, onAll('b2')],
  ['are smaller', alikeServers(3, { b1: large, b2: {} }), null, onAll('b2')],
  ['need two subvolumes', alikeServers(3, { b1: large, b2: {}, b3: {} }), 120, onAll('b2', 'b3')],
  [
    'are on other servers',
    { ...alikeServers(6, { b2: {} }), ...alikeServers(3, { b1: large }) },
    10,
    ['4:b2', '5:b2', '6:b2'],
  ],
])('a new volume gets empty disks, although they %s', (_, servers, sizeGiB, disks) => {
  const [piece] = create({ servers, volumes: { films } }, sizeGiB);
  expect(disksOf(piece?.plan)).toEqual(disks);
  expect(piece?.sentence).not.toContain('shares');
});

test('two new volumes get different disks', () => {
  const pieces = create({ servers: alikeServers(3, { b1: large, b2: {} }), volumes: {} }, 1, 1);
  expect(pieces.map(({ plan }) => disksOf(plan))).toEqual([onAll('b1'), onAll('b2')]);
});

test('another slot on the filesystem of a volume is no empty disk', () => {
  const servers = alikeServers(3, { b1: large, b2: { ...large, sameAs: 'b1' }, b3: { freePercent: 80 } });
  expect(disksOf(create({ servers, volumes: { films } }, 10)[0]?.plan)).toEqual(onAll('b3'));
});

test('if too few disks are empty, it gets those, and the preview names the others', () => {
  const servers = { ...alikeServers(3, { b1: large }), ...alikeServers(2, { b1: large, b2: {} }) };
  const [piece] = create({ servers, volumes: { films } }, 10);
  expect(disksOf(piece?.plan)).toEqual(['1:b2', '2:b2', '3:b1']);
  expect(piece?.sentence).toContain('new1 shares 1 disk with films (gluster3:/bricks/b1)');
});

test('empty disks that are too small do not prevent the volume', () => {
  const [piece] = create({ servers: alikeServers(3, { b1: large, b2: {} }), volumes: { films } }, 500);
  expect(present(piece?.plan, 'a plan').after.freeBytes).toBeGreaterThan(500 * GiB);
  expect(piece?.sentence).toContain('new1 shares 3 disks with films');
});

test('separate zones come before empty disks', () => {
  const servers = { ...alikeServers(6, { b2: {} }), ...alikeServers(3, { b1: large }) };
  const zones = { gluster1: 'a', gluster2: 'b', gluster3: 'c', gluster4: 'a', gluster5: 'a', gluster6: 'b' };
  const [piece] = create({ servers, zones, volumes: { films } }, 10);
  expect(disksOf(piece?.plan)).toEqual(['3:b1', expect.stringMatching(/^[45]:b2/), '6:b2']);
});

test('the second of two new volumes is said to share the disks of the first', () => {
  const [, second] = create({ servers: alikeServers(3, { b1: {} }), volumes: {} }, 1, 1);
  expect(second?.sentence).toContain('new2 shares 3 disks with new1');
});

const volume = 'music' as VolumeName;

test.each<[PlanRequest, string]>([
  [{ kind: 'grow', volume }, 'music shares 3 disks with films'],
  [
    { kind: 'replace-brick', volume, brick: brick('gluster1', '/bricks/b2/music'), onto: null },
    'music shares 1 disk with films (gluster1:/bricks/b1)',
  ],
])('the preview of $kind names shared disks too', (request, words) => {
  const servers = alikeServers(3, { b1: large, b2: { freePercent: 15 } });
  const state = buildState({ servers, volumes: { films, music: replicaOn('b2', 'music') } });
  const { plan } = previewRequest(state, request, morning) as Preview;
  expect(plan?.reasons).toContainEqual(expect.stringContaining(words));
});

test('an expansion takes an empty disk before that of an empty volume', () => {
  const servers = alikeServers(3, { b1: large, b2: large, b3: large });
  const state = buildState({ servers, volumes: { films, fresh: replicaOn('b2', 'fresh') } });
  const { plan } = previewRequest(state, { kind: 'grow', volume: 'films' as VolumeName }, morning) as Preview;
  expect(
    plan?.steps.flatMap((step) => (step.kind === 'make-brick-directory' ? step.mountPoint : [])),
  ).toEqual(Array(3).fill('/bricks/b3'));
});
