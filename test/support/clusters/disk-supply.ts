// A disk provider that works, and disks that it has created.
import type { DiskSupply } from '../../../coordinator/core/cluster/disks/disk-supply.ts';
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import type { ProvidedDisk } from '../../../shared/model/plan/provided-disk.ts';
import { GiB, morning } from './cluster-builder.ts';

/** Creates disks of 100 GiB for 10 EUR a month. */
export const diskSupply: DiskSupply = {
  ...{ sizeBytes: 100 * GiB, maxSizeBytes: null, disksPerServer: 4, monthlyCost: null, volumeGroup: null },
  ...{ listed: { disks: [], price: { perGib: 0.1, currency: 'EUR' } }, problem: null },
};

/** Returns disk `n` of `server` by its name, as in the state of the coordinator. */
export function providedDisk(
  server: string,
  n: number,
  change: Partial<ProvidedDisk> = {},
): [string, ProvidedDisk] {
  const name = `mortar-${server}-known-${n}`;
  const disk: ProvidedDisk = {
    ...{ name, server: server as ServerName, mountPoint: `/bricks/mortar-${n}` as AbsolutePath },
    ...{ sizeBytes: 100 * GiB, state: 'attached', changedAt: morning, device: null, serial: name },
    ...{ volumeGroup: null, ...change },
  };
  return [name, disk];
}
