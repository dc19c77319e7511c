// Builds the State of a large cluster: zones of servers, equal or different disks, and volumes of one type on them. Data that all servers
// report identically (the volumes) is shared in memory, because the state would be too large otherwise.

import type { State } from '../../../coordinator/core/cluster/state.ts';
import { viewsOf } from '../../../coordinator/core/what-if/synthetic-state.ts';
import { version } from '../../../shared/lib/version.ts';
import type {
  AbsolutePath,
  PeerUuid,
  ServerName,
  VolumeId,
  VolumeName,
  Zone,
} from '../../../shared/model/names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import type { Report, Sections } from '../../../shared/model/report/report.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import type { Volume, VolumeBrick, VolumeKind } from '../../../shared/model/volume/volume.ts';
import { beatOf } from '../reports/beat-of.ts';
import { seenAt } from '../reports/seen-at.ts';
import { buildState, rootFilesystem } from './cluster-builder.ts';

export interface LargeSpec {
  /** Zone of each server, null for none. */
  readonly zones: readonly (string | null)[];
  /** Sizes of the disks of the server with that index, in bytes. */
  readonly disksOf: (server: number) => readonly number[];
  /** Tags of a server and of the slot with that index on it; none by default. */
  readonly tagsOf?: (server: number) => string[];
  readonly slotTagsOf?: (server: number, disk: number) => string[];
  /** Number of volumes of type `shape` (default replica 3). Each subvolume is on consecutive servers. */
  readonly volumes: number;
  readonly subvolumes: number;
  readonly shape?: {
    readonly kind: VolumeKind;
    readonly members: number;
    readonly redundancy?: number;
  };
  readonly freePercent: number;
  /** Free space of disks without a brick; `freePercent` by default. */
  readonly emptyFreePercent?: number;
}

export const tebibyte = 1024 ** 4;
export const largeNow = 1_795_255_200_000;

/** Returns the state of that cluster, healthy and with current reports at `largeNow`. */
export function largeState(spec: LargeSpec): State {
  const peers = spec.zones.map((_, index) => ({
    uuid: uuidOf(index),
    hostNames: [serverName(index)],
    isConnected: true,
    isMember: true,
    state: 'Peer in Cluster',
  }));
  const volumes = Array.from({ length: spec.volumes }, (_, index) => volumeOf(spec, index));
  const bricks = bricksByServer(volumes);
  const names = spec.zones.map((_, index) => ({
    ...{ name: serverName(index) as string, addresses: [`10.0.${index >> 8}.${index & 255}`], error: null },
    ...{ isLocal: false, isLoopback: false },
  }));
  const servers = spec.zones.map((zone, index) => {
    const name = serverName(index);
    const gluster: Gluster = {
      uuid: uuidOf(index),
      version: '10.3',
      opVersion: 100_000,
      peers: peers.filter((_, other) => other !== index),
      volumes,
    };
    const resolved = names.map((each, at) => (at === index ? { ...each, isLocal: true } : each));
    const sections = sectionsOf(spec, index, bricks.get(name) ?? [], gluster, resolved);
    const report: Report = {
      ...{
        server: name,
        run: `run-of-${name}`,
        sequence: 1,
        sentAt: largeNow,
        agentVersion: version,
        ticket: 'a'.repeat(16),
        epoch: 0,
      },
      zone: zone as Zone | null,
      tags: spec.tagsOf?.(index) ?? [],
      sections,
    };
    return { name, report, reportAt: largeNow, beat: beatOf(report), beatAt: largeNow };
  });
  return {
    ...buildState({ servers: {}, volumes: {} }),
    servers: new Map(servers.map((server) => [server.name, server])),
    views: viewsOf(
      servers.map(({ name }) => name),
      largeNow,
    ),
  };
}

/** `server0007`. */
export function serverName(index: number): ServerName {
  return `server${String(index).padStart(4, '0')}` as ServerName;
}

function uuidOf(index: number): PeerUuid {
  return `00000000-0000-4000-8000-${index.toString(16).padStart(12, '0')}` as PeerUuid;
}

function volumeOf(spec: LargeSpec, index: number): Volume {
  const count = spec.zones.length;
  const { kind, members, redundancy = 0 } = spec.shape ?? { kind: 'replicate', members: 3 };
  const bricks = Array.from({ length: spec.subvolumes * members }, (_, position): VolumeBrick => {
    const set = index * spec.subvolumes + Math.floor(position / members);
    const server = (set * members + (position % members)) % count;
    const disk = Math.floor((set * members) / count) % spec.disksOf(server).length;
    return {
      host: serverName(server),
      path: `/bricks/b${disk}/vol${index}-${Math.floor(position / members) + 1}` as AbsolutePath,
      peer: uuidOf(server),
      isArbiter: kind === 'arbiter' && position % members === members - 1,
    };
  });
  const isDisperse = kind === 'disperse';
  return {
    id: `aaaaaaaa-aaaa-4aaa-8aaa-${index.toString(16).padStart(12, '0')}` as VolumeId,
    name: `vol${index}` as VolumeName,
    kind,
    status: 'started',
    ...{ replicaCount: isDisperse ? 1 : members, arbiterCount: kind === 'arbiter' ? 1 : 0 },
    ...{ disperseCount: isDisperse ? members : 0, redundancyCount: redundancy },
    bricks,
    ...{ unsupported: [], options: {} },
    rebalance: { taskId: null, status: 'not-started', failures: 0, skipped: 0 },
    ...{ version: 2, checksum: 1 },
  };
}

function bricksByServer(volumes: readonly Volume[]): Map<string, Brick[]> {
  const byServer = new Map<string, Brick[]>();
  for (const volume of volumes) {
    for (const { host, path } of volume.bricks) {
      const bricks = byServer.get(host) ?? [];
      bricks.push({
        ...{ volume: volume.name, volumeId: volume.id, path, isUp: true, pid: 1, port: 50_000 },
        mountPoint: path.slice(0, path.lastIndexOf('/')) as AbsolutePath,
        ...{ hasVolumeId: true, pendingHeals: 0 },
      });
      byServer.set(host, bricks);
    }
  }
  return byServer;
}

function sectionsOf(
  { disksOf, slotTagsOf, freePercent, emptyFreePercent = freePercent }: LargeSpec,
  server: number,
  bricks: Brick[],
  gluster: Gluster,
  names: NameResolution[],
): Sections {
  const seen = seenAt(largeNow);
  const used = new Set(bricks.map(({ mountPoint }) => mountPoint));
  const filesystems = disksOf(server).map(
    (sizeBytes, index): Filesystem => ({
      mountPoint: `/bricks/b${index}` as AbsolutePath,
      ...{ device: `/dev/vd${index}`, deviceNumber: `252:${index}`, type: 'xfs', options: ['rw'] },
      ...{ isReadOnly: false, isRoot: false, sizeBytes },
      freeBytes: Math.floor(
        (sizeBytes * (used.has(`/bricks/b${index}` as AbsolutePath) ? freePercent : emptyFreePercent)) / 100,
      ),
      ...{ inodes: 1_000_000, inodesFree: 900_000 },
    }),
  );
  const slots = filesystems.map(
    ({ mountPoint }, index): Slot => ({
      ...{ path: mountPoint, mountPoint, tags: slotTagsOf?.(server, index) ?? [], problem: null },
      entries: bricks
        .filter((brick) => brick.mountPoint === mountPoint)
        .map(({ path }) => path.slice(mountPoint.length + 1)),
    }),
  );
  return {
    ...{
      filesystems: seen([rootFilesystem, ...filesystems]),
      slots: seen(slots),
      gluster: seen(gluster),
      bricks: seen(bricks),
    },
    ...{ ports: seen([]), names: seen(names), configuration: seen({ generation: 0, hash: null, parts: {} }) },
    firewall: seen({ blocks: [], problem: null }),
    mounts: seen([]),
    addresses: seen(names.find(({ isLocal }) => isLocal)?.addresses ?? []),
    inventory: seen([]),
    accounts: seen([]),
    unmounted: seen([]),
    nfsMounts: seen([]),
    savedCopies: seen({ parts: [], unlisted: 0, storedBytes: 0, disk: null }),
    thinPools: seen([]),
  };
}
