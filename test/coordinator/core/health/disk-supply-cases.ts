// What each finding about the disk provider and its disks follows from.
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import { buildState, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { diskSupply, providedDisk } from '../../../support/clusters/disk-supply.ts';
import { clusterWith, type findingCases, found } from './finding-cases.ts';

const foundWith = (rest: Partial<State>, blank = {}) => {
  const cluster = clusterWith();
  const servers = { ...cluster.servers, gluster2: { ...cluster.servers.gluster2, ...blank } };
  return found(buildState({ ...cluster, servers }, { rest: { diskSupply, ...rest } }));
};

const place = 'gluster2:/bricks/mortar-1';
const old = { changedAt: morning - dayMs };
const requested = { ...old, state: 'requested' } as const;
const price = { perGib: 0.1, currency: 'EUR' };

/** The provider lists the disk of gluster2 with 400 GiB. */
function foundWithLimit(monthlyCost: number) {
  const [name, disk] = providedDisk('gluster2', 1);
  const listed = { disks: [{ ...disk, sizeBytes: 400 * GiB, isReady: true }], price };
  return foundWith(
    { diskSupply: { ...diskSupply, monthlyCost, listed }, providedDisks: new Map([[name, disk]]) },
    { 'mortar-1': { isBlank: true } },
  );
}

export const diskSupplyCases: typeof findingCases = [
  [
    'a disk provider that fails',
    () => foundWith({ diskSupply: { ...diskSupply, problem: 'no license' } }),
    [['disk-provider-failed', 'disks', 'the disk provider failed: no license']],
  ],
  [
    'a new disk that its server does not have',
    () => foundWith({ providedDisks: new Map([providedDisk('gluster2', 1)]) }),
    [
      [
        'disk-not-there',
        place,
        `the disk mortar-gluster2-known-1 was created for ${place}, but cannot be used: the server does not report it`,
      ],
    ],
  ],
  [
    'a disk without a brick a day after it was created',
    () =>
      foundWith(
        { providedDisks: new Map([providedDisk('gluster2', 1, old)]) },
        { 'mortar-1': { isBlank: true } },
      ),
    [
      [
        'disk-unused',
        place,
        `the disk mortar-gluster2-known-1 of 100 GiB was created for ${place}, but has no brick`,
      ],
    ],
  ],
  [
    'nothing about a requested disk that the provider does not have',
    () => foundWith({ providedDisks: new Map([providedDisk('gluster2', 1, requested)]) }),
    [],
  ],
  [
    'a logical volume that may exist',
    () =>
      foundWith({
        providedDisks: new Map([providedDisk('gluster2', 1, { ...requested, volumeGroup: 'bricks' })]),
      }),
    [
      [
        'disk-unused',
        place,
        `the disk mortar-gluster2-known-1 of 100 GiB was requested for ${place}, but has no brick`,
      ],
    ],
  ],
  [
    'a cost above the limit',
    () => foundWithLimit(25),
    [
      [
        'disk-cost-exceeded',
        'disks',
        'the disks created by Mortar cost 40.00 EUR a month, and the limit disks.monthly_cost is 25.00 EUR',
      ],
    ],
  ],
  ['nothing about a cost at the limit', () => foundWithLimit(40), []],
];
