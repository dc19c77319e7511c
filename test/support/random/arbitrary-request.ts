// Random requests for property tests: replace a brick, shrink a volume, rebalance it, or retire a server. The clusters are random too; a
// brick may be down, and the servers may be in zones.
import * as fc from 'fast-check';
import type { AbsolutePath, ServerName, VolumeName } from '../../../shared/model/names.ts';
import type { PlanRequest } from '../../../shared/model/plan/goal.ts';
import type { ClusterSpec } from '../clusters/cluster-builder.ts';
import type { DiskSpec } from '../clusters/disk-spec.ts';
import { arbitraryCluster } from './arbitrary-cluster.ts';

type WishKind = 'replace-brick' | 'shrink' | 'rebalance' | 'retire';

export interface WishCase {
  readonly cluster: ClusterSpec;
  readonly request: PlanRequest;
}

/** Generates a request of that kind for `vol1` or a server of the cluster. */
export function arbitraryRequest(kind: WishKind): fc.Arbitrary<WishCase> {
  return fc
    .record({
      spec: arbitraryCluster,
      which: fc.nat({ max: 17 }),
      isDead: fc.constantFrom(false, false, true),
      zones: fc.option(
        fc.array(fc.constantFrom('dc1/r1', 'dc1/r2', 'dc2/r1'), { minLength: 10, maxLength: 10 }),
      ),
    })
    .map(({ spec, which, isDead, zones }) => {
      const volume = spec.volumes.vol1;
      if (volume === undefined) throw new Error('no vol1');
      const chosen = volume.bricks[which % volume.bricks.length] ?? '';
      // A volume that is almost full can rarely be shrunk.
      const servers = kind === 'shrink' && which % 4 !== 0 ? withRoom(spec.servers) : spec.servers;
      const names = Object.keys(servers);
      const cluster: ClusterSpec = {
        servers: isDead ? withDeadDisk(servers, chosen) : servers,
        volumes: { vol1: volume },
        ...(zones === null
          ? {}
          : { zones: Object.fromEntries(names.map((name, at) => [name, zones[at] ?? 'dc1/r1'])) }),
      };
      return { cluster, request: wishFor(kind, chosen, which, names) };
    });
}

function withRoom(servers: ClusterSpec['servers']): ClusterSpec['servers'] {
  const roomy = ([name, disk]: [string, DiskSpec]): [string, DiskSpec] =>
    name.startsWith('data')
      ? [name, { ...disk, freePercent: Math.max(70, disk.freePercent ?? 0) }]
      : [name, disk];
  return Object.fromEntries(
    Object.entries(servers).map(([name, disks]) => [
      name,
      Object.fromEntries(Object.entries(disks).map(roomy)),
    ]),
  );
}

function withDeadDisk(servers: ClusterSpec['servers'], brick: string): ClusterSpec['servers'] {
  const [server = '', path = ''] = brick.split(':');
  const disk = path.split('/')[0] ?? '';
  return { ...servers, [server]: { ...servers[server], [disk]: { isMounted: false, isDown: true } } };
}

function wishFor(kind: WishKind, brick: string, which: number, servers: readonly string[]): PlanRequest {
  const volume = 'vol1' as VolumeName;
  switch (kind) {
    case 'replace-brick': {
      const [host, path] = brick.split(':');
      const name = { host: host as ServerName, path: `/bricks/${path}` as AbsolutePath };
      return { kind, volume, brick: name, onto: null };
    }
    case 'shrink':
      // Also requests subvolumes that do not exist.
      return { kind, volume, subvolume: which % 2 === 0 ? null : which % 3 };
    case 'rebalance':
      return { kind, volume, isLayoutOnly: which % 6 === 0, throttle: which % 6 === 1 ? 'lazy' : null };
    case 'retire':
      return { kind, server: servers[which % servers.length] as ServerName };
  }
}
