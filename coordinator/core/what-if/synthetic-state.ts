// The State that the agents of a synthetic pool would produce: complete, recent and consistent reports of healthy servers, except for lost
// ones. Reports are rebuilt only after a change; beats contain the rest.

import { memoize } from '../../../shared/lib/memoize.ts';
import { version } from '../../../shared/lib/version.ts';
import { mostInFullMesh } from '../../../shared/model/mesh/roster.ts';
import type {
  AbsolutePath,
  HostName,
  ServerName,
  VolumeId,
  VolumeName,
} from '../../../shared/model/names.ts';
import { slotPathOf } from '../../../shared/model/plan/brick-name.ts';
import { defaultClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import type { Gluster, Peer } from '../../../shared/model/report/gluster.ts';
import type { BrickMove } from '../../../shared/model/report/moves.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import type { Beat, Report } from '../../../shared/model/report/report.ts';
import { noSavedParts } from '../../../shared/model/report/saved-part.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import type { Volume, VolumeBrick } from '../../../shared/model/volume/volume.ts';
import type { ServerState } from '../cluster/cluster.ts';
import { soundCondition } from '../cluster/own-condition.ts';
import type { SeenReading, SeenView } from '../cluster/seen-view.ts';
import { stableList } from '../cluster/stable-list.ts';
import type { State } from '../cluster/state.ts';
import { glusterVolume } from './gluster-volume.ts';
import type { SyntheticPool, SyntheticServer, SyntheticVolume } from './synthetic-pool.ts';
import { requestedShares, shareUse, withShareUse } from './synthetic-shares.ts';

/** What the coordinator remembers in addition to the messages. */
export type Memory = Pick<State, 'plans' | 'outcomes' | 'crossedSince' | 'emergencySince' | 'histories'>;

export const noMemory: Memory = {
  plans: new Map(),
  outcomes: new Map(),
  crossedSince: new Map(),
  emergencySince: new Map(),
  histories: new Map(),
};

/** The state of `pool` as reported by its servers at `now` (ms since 1970). */
export function stateOf(pool: SyntheticPool, now: number, memory: Memory = noMemory): State {
  const shared = sharedBy(pool);
  const use = shareUse(pool);
  const servers = pool.servers.map(
    (server) => server.silent ?? serverStateOf(withShareUse(reportOf(server, shared), use), server, now),
  );
  return {
    epoch: 1,
    steadySince: 0,
    servers: new Map(servers.map((server) => [server.name, server])),
    views: viewsAt(shared, now),
    policies: new Map(pool.volumes.map(({ described }) => [described.name, described.policy])),
    intent: defaultClusterIntent,
    declaration: null,
    shares: requestedShares(pool),
    configurations: new Map(),
    behindSince: new Map(),
    missingSince: {},
    orders: new Map(),
    returnedRuns: new Map(),
    dropped: [],
    notified: [],
    own: soundCondition,
    ...memory,
  };
}

/** Cached, as are the reports: the core reuses its conclusions about a server that has not changed. */
const serverStateOf = memoize((report: Report, server: SyntheticServer, now: number): ServerState => {
  const beat: Beat = {
    server: server.name,
    run: report.run,
    sequence: 1,
    sentAt: now,
    filesystems: server.disks.map((disk) => ({
      mountPoint: disk.path,
      freeBytes: freeBytesOf(disk),
      inodesFree: 0,
    })),
    bricks: [],
  };
  return { name: server.name, report, reportAt: now, beat, beatAt: now };
});

/** What the reports of all servers have in common. */
interface Shared {
  readonly heard: readonly ServerName[];
  readonly peers: readonly Peer[];
  readonly volumes: Volume[];
  readonly moves: BrickMove[];
  readonly names: NameResolution[];
  readonly bricks: ReadonlyMap<HostName, Brick[]>;
}

const sharedBy = (pool: SyntheticPool): Shared => sharedAt(pool, pool.revision);

const sharedAt = memoize((pool: SyntheticPool, _revision: number): Shared => {
  const volumes = pool.volumes.map((volume) =>
    volumeAt(volume, volume.subvolumes.length, volume.rebalances, volume.options),
  );
  return {
    heard: pool.servers.flatMap(({ name, silent }) => (silent === null ? [name] : [])),
    peers: stableList(pool.servers.map((server) => peerOf(server, server.silent === null))),
    volumes,
    moves: pool.volumes.flatMap(({ move }) => move ?? []),
    names: stableList(pool.servers.map((server, index) => resolutionOf(server, index))),
    bricks: bricksByServer(volumes),
  };
});

/** Cached: a plan changes one volume. */
const volumeAt = memoize(
  (
    { described, id, subvolumes }: SyntheticVolume,
    _subvolumes: number,
    rebalances: number,
    options: SyntheticVolume['options'],
  ): Volume => {
    const bricks = subvolumes.flatMap((subvolume) => subvolume.bricks.map(({ brick }) => brick));
    return glusterVolume(described, id, bricks, { rebalances, options });
  },
);

const viewsAt = memoize(({ heard }: Shared, now: number) => viewsOf(heard, now));

/** Cached, so that conclusions about the peers stay valid while only volumes change. */
const peerOf = memoize(
  ({ uuid, name }: SyntheticServer, isConnected: boolean): Peer => ({
    uuid,
    hostNames: [name],
    isConnected,
    isMember: true,
    state: 'Peer in Cluster',
  }),
);

const othersThan = memoize((server: SyntheticServer, peers: readonly Peer[]) =>
  peers.filter(({ uuid }) => uuid !== server.uuid),
);

const resolutionOf = memoize(({ name }: SyntheticServer, index: number): NameResolution => {
  const address = `10.${(index >> 16) & 255}.${(index >> 8) & 255}.${index & 255}`;
  return { name, addresses: [address], error: null, isLocal: false, isLoopback: false };
});

/** Only disks for bricks can fill up; this filesystem always has space. */
const rootFilesystem: Filesystem = {
  mountPoint: '/' as AbsolutePath,
  device: '/dev/root',
  deviceNumber: '8:255',
  type: 'ext4',
  options: ['rw'],
  isReadOnly: false,
  isRoot: true,
  sizeBytes: 2 ** 36,
  freeBytes: 2 ** 35,
  inodes: 0,
  inodesFree: 0,
};

const reportOf = (server: SyntheticServer, shared: Shared): Report =>
  reportAt(server, shared, server.revision);

const reportAt = memoize((server: SyntheticServer, shared: Shared, revision: number): Report => {
  const { volumes, moves, names } = shared;
  const peers = othersThan(server, shared.peers);
  const bricks = stableList(shared.bricks.get(server.name) ?? []);
  const seen = <T>(value: T) => ({ kind: 'seen' as const, seenAt: 0, value });
  const gluster: Gluster = {
    uuid: server.uuid,
    version: '11.1',
    opVersion: 110_000,
    peers,
    volumes,
    ...(moves.length > 0 && { moves }),
  };
  const { length } = server.disks;
  return {
    server: server.name,
    run: `run-of-${server.name}`,
    sequence: 0,
    sentAt: 0,
    agentVersion: version,
    ticket: 'a'.repeat(16),
    zone: server.zone,
    epoch: 0,
    sections: {
      ...nothingElse,
      filesystems: seen(filesystemsOn(server, length)),
      slots: seen(slotsOn(server, revision, length)),
      gluster: seen(gluster),
      bricks: seen(bricks),
      ports: seen(portsOf(bricks)),
      names: seen(names),
    },
  };
});

/** The further sections of a server that has only bricks, as seen at `seenAt`. */
export function emptySections(seenAt: number) {
  const seen = <T>(value: T) => ({ kind: 'seen' as const, seenAt, value });
  const none = seen([]);
  return {
    ...{ addresses: none, mounts: none, inventory: none, accounts: none, nfsMounts: none, unmounted: none },
    configuration: seen({ generation: 0, hash: null, parts: {} }),
    firewall: seen({ blocks: [], problem: null }),
    thinPools: none,
    savedCopies: seen(noSavedParts),
  };
}
const nothingElse = emptySections(0);

/** The parts of a report are cached one by one, as the coordinator keeps repeated ones. The free space is that of the beats. */
const filesystemsOn = memoize((server: SyntheticServer, _disks: number): Filesystem[] => [
  rootFilesystem,
  ...server.disks.map(
    (disk, index): Filesystem => ({
      mountPoint: disk.path,
      device: `/dev/disk${index + 1}`,
      deviceNumber: `8:${index}`,
      type: 'xfs',
      options: ['rw'],
      isReadOnly: false,
      isRoot: false,
      sizeBytes: disk.sizeBytes,
      freeBytes: freeBytesOf(disk),
      // Files are described only by their size, so inodes are not counted.
      inodes: 0,
      inodesFree: 0,
    }),
  ),
]);

const slotsOn = memoize((server: SyntheticServer, _revision: number, _disks: number): Slot[] =>
  server.disks.map(({ path, tags, directories }) => ({
    path,
    mountPoint: path,
    tags: [...tags],
    problem: null,
    entries: [...directories],
  })),
);

const portsOf = memoize((bricks: readonly Brick[]) =>
  bricks.map(({ port, pid }) => ({
    protocol: 'tcp' as const,
    address: '0.0.0.0',
    port: port ?? 1,
    pid,
    process: 'glusterfsd',
  })),
);

function bricksByServer(volumes: readonly Volume[]): Map<HostName, Brick[]> {
  const byServer = new Map<HostName, Brick[]>();
  for (const volume of volumes) {
    for (const brick of volume.bricks) {
      const bricks = byServer.get(brick.host);
      if (bricks === undefined) byServer.set(brick.host, [brickAt(brick, volume.id, volume.name, 0)]);
      else bricks.push(brickAt(brick, volume.id, volume.name, bricks.length));
    }
  }
  return byServer;
}

const brickAt = memoize(
  ({ path }: VolumeBrick, volumeId: VolumeId, volume: VolumeName, index: number): Brick => ({
    volume,
    volumeId,
    path,
    isUp: true,
    pid: 100 + index,
    port: 49_152 + index,
    mountPoint: slotPathOf(path),
    hasVolumeId: true,
    pendingHeals: 0,
  }),
);

/** The free bytes that a server reports for a disk, as a whole number. */
export function freeBytesOf({ sizeBytes, usedBytes }: { sizeBytes: number; usedBytes: number }): number {
  return Math.max(0, Math.floor(sizeBytes - usedBytes));
}

/** The views of the servers called `names` at `now` (ms since 1970). In a large cluster each view contains only the server itself. */
export function viewsOf(names: readonly ServerName[], now: number): ReadonlyMap<ServerName, SeenView> {
  const all = new Map(names.map((name) => [name, readingOf(name, now)]));
  const isFull = names.length <= mostInFullMesh;
  return new Map(
    names.map((server): [ServerName, SeenView] => {
      const readings = isFull ? all : new Map([[server, readingOf(server, now)]]);
      return [
        server,
        { server, run: `run-of-${server}`, sequence: 1, heardAt: now, roster: null, slowness: 0, readings },
      ];
    }),
  );
}

function readingOf(server: ServerName, now: number): SeenReading {
  return {
    server,
    address: null,
    reach: 'answers',
    result: 'open',
    probedAt: now,
    answeredAt: now,
    helpers: { reached: 0, failed: 0 },
    open: [],
    closed: [],
  };
}
