// A volume that is full while not all of its bricks are known: what the others show is enough to say so.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  seenValue,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { clusterWith, found, seen } from './finding-cases.ts';

const emptyDisk = onServer('gluster2', ({ bricks }) => ({
  bricks: seen(seenValue(bricks).map((brick) => ({ ...brick, isUp: false, hasVolumeId: false }))),
}));
const lostDisk = onServer('gluster2', ({ filesystems }) => ({
  filesystems: seen(seenValue(filesystems).filter(({ mountPoint }) => mountPoint !== '/bricks/b1')),
}));
const stopped = onServer('gluster2', ({ bricks }) => ({
  bricks: seen(seenValue(bricks).map((brick) => ({ ...brick, port: 49999 }))),
}));
const silent = { silentMs: { gluster2: 90_000 } };
const hasty = { ...defaultPolicy, holdSeconds: 0 };

const bricks = ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-2'];
const pair: VolumeSpec = { kind: 'distribute', bricks };
/** Two subvolumes, of which the first has so much free. */
const distributed = (freePercent: number): ClusterSpec => ({
  servers: { ...alikeServers(2, { b1: { freePercent: 90 } }), gluster1: { b1: { freePercent } } },
  volumes: { vol1: pair },
});

const full = (why: string) => [
  'volume-full',
  `vol1 has 2.0% free in subvolume 1, and cannot be changed now: ${why}`,
];
const low = (why: string) => [
  'volume-low-on-space',
  `vol1 has 12.0% free in subvolume 1, below 20%, and cannot be changed now: ${why}`,
];
const offline = 'no recent data from gluster2';
const unknown = 'gluster2 is offline, so the free space of subvolume 2 of vol1 is not up to date';

test.each<[string, State, string[][]]>([
  [
    'full, and a disk of it is new and empty',
    buildState(clusterWith(2), { change: emptyDisk }),
    [full('gluster2:/bricks/b1/vol1-1 is down')],
  ],
  [
    'full, and a disk of it does not answer',
    buildState(clusterWith(2), { change: lostDisk }),
    [full('the filesystem of gluster2:/bricks/b1/vol1-1 is not reported as mounted')],
  ],
  ['full, and a server of it is offline', buildState(clusterWith(2), silent), [full(offline)]],
  ['low on space, and a server of it is offline', buildState(clusterWith(12), silent), [low(offline)]],
  ['full in one subvolume, and the other is offline', buildState(distributed(2), silent), [full(unknown)]],
  [
    'balanced enough, and a server of it is offline',
    buildState(
      {
        servers: { ...alikeServers(3, { b1: { freePercent: 18 }, b2: { freePercent: 30 } }) },
        volumes: {
          vol1: {
            ...{ kind: 'replicate', members: 3 },
            bricks: ['b1', 'b2'].flatMap((disk) => [1, 2, 3].map((n) => `gluster${n}:${disk}/vol1`)),
          },
        },
      },
      silent,
    ),
    [],
  ],
  [
    'low on space, and a brick of it has no port',
    buildState(clusterWith(12), { change: stopped, policies: { vol1: {} } }),
    [low('gluster2:/bricks/b1/vol1-1 is up but listens on no known port')],
  ],
  ['low in one subvolume, and the other is offline', buildState(distributed(12), silent), [low(unknown)]],
])('a volume that is %s', (_, state, expected) => {
  const findings = found(state).filter(([code]) => /^volume-(full|low)/.test(code));
  expect(findings.map(([code, , sentence]) => [code, sentence])).toEqual(expected);
});

test('the remedy approves a proposal only while that is possible', () => {
  const cluster = { ...distributed(12), servers: alikeServers(2, { b1: { freePercent: 12 }, b2: {} }) };
  const { plans } = reconcile(buildState(cluster, { policies: { vol1: hasty } }), morning);
  expect(plans).toMatchObject([{ status: 'proposed' }]);
  const rest = { plans: new Map(plans.map((record) => [record.plan.id, record])) };
  const remedyWith = (spec: StateSpec) =>
    reconcile(buildState(cluster, { ...spec, rest, policies: { vol1: hasty } }), morning).findings.find(
      ({ code }) => code === 'volume-low-on-space',
    )?.remedy;
  expect(remedyWith({})).toContain('mortar plan approve');
  expect(remedyWith(silent)).toMatch(/^Fix the problem that blocks the expansion/);
});
