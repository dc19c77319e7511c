// Puts the disks of a built cluster into thin pools.
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { answering } from '../../../shared/model/report/filesystem.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { ThinPool } from '../../../shared/model/report/thin-pool.ts';
import { GiB, seenValue } from './cluster-builder.ts';

export interface PoolSpec extends Partial<ThinPool> {
  /** All disks if left out. */
  readonly disks?: readonly string[];
  readonly sizeGiB?: number;
  readonly freeGiB: number;
  /** Of 100 MiB. */
  readonly metadataFreeMiB?: number;
  readonly groupFreeGiB?: number;
}

const MiB = 1024 ** 2;

export const unreadablePool: PoolSpec = { freeGiB: 0, mode: 'unknown', fill: null, problem: 'no response' };

/** `state` with these pools on each server. By default, a pool is called vg/pool and has 50 GiB. */
export function withThinPools(state: State, ...specs: readonly PoolSpec[]): State {
  const servers = [...state.servers].map(([name, server]) => {
    const { report } = server;
    const value = specs.map((spec) => poolOf(spec, report));
    const sections = {
      ...report.sections,
      thinPools: { kind: 'seen', seenAt: report.sentAt, value },
    } as const;
    return [name, { ...server, report: { ...report, sections } }] as const;
  });
  return { ...state, servers: new Map(servers) };
}

function poolOf(spec: PoolSpec, { sections }: Report): ThinPool {
  const { disks, sizeGiB = 50, freeGiB, metadataFreeMiB = 90, groupFreeGiB = 1000, ...given } = spec;
  const devices = answering(seenValue(sections.filesystems)).flatMap(
    ({ isRoot, mountPoint, deviceNumber }) => {
      const disk = mountPoint.replace('/bricks/', '');
      return isRoot || disks?.includes(disk) === false
        ? []
        : { number: deviceNumber, name: `vg-${disk}`, isVolume: true };
    },
  );
  return {
    name: 'vg/pool',
    devices,
    mode: 'writable',
    fill: {
      data: { sizeBytes: sizeGiB * GiB, freeBytes: freeGiB * GiB },
      metadata: { sizeBytes: 100 * MiB, freeBytes: metadataFreeMiB * MiB },
    },
    problem: null,
    group: { freeBytes: groupFreeGiB * GiB, extentBytes: 4 * MiB },
    ...given,
  };
}
