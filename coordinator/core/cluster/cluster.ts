// The combined view of all reports: the bricks of each server, the fill of each subvolume, the free space of each slot. It is derived again
// at each activation and never stored; the API shows the same values.

import { memoize } from '../../../shared/lib/memoize.ts';
import { releaseOf, version } from '../../../shared/lib/version.ts';
import type { ServerName, VolumeId, VolumeName, Zone } from '../../../shared/model/names.ts';
import type { Space } from '../../../shared/model/plan/plan.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { Beat, Report } from '../../../shared/model/report/report.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import type { Volume, VolumeBrick } from '../../../shared/model/volume/volume.ts';
import type { Role } from './role.ts';
import type { SeenView } from './seen-view.ts';

export interface ServerState {
  readonly name: ServerName;
  readonly report: Report;
  readonly reportAt: number;
  /** The newest beat of the same run of the agent; null before the first one. */
  readonly beat: Beat | null;
  readonly beatAt: number | null;
  /** Set from a new boot until its bricks are reported, and with them their crashes. */
  readonly isBootUnchecked?: true;
}

export interface ClusterServer {
  readonly name: ServerName;
  readonly state: ServerState;
  /** Its location, outermost name first; null if not set. */
  readonly zone: Zone | null;
  readonly tags: readonly string[];
  /** A client only mounts volumes: it has no glusterd, no slots and no bricks. */
  readonly role: Role;
  /** Whether its report and its beat are recent enough to act on. */
  readonly isFresh: boolean;
  /** What its agent reports about the servers that it probes; null if nothing yet. */
  readonly view: SeenView | null;
  readonly gluster: Gluster | null;
  readonly filesystems: readonly Filesystem[];
  readonly bricks: readonly Brick[];
}

export interface ClusterSlot {
  readonly server: ServerName;
  readonly slot: Slot;
  /** Its own tags and its server's. */
  readonly tags: readonly string[];
  /**
   * The mounted filesystem with the free space of the newest beat; for a blank disk, the one that it will get. Null if missing or unknown.
   * It has no more space than its thin pool.
   */
  readonly filesystem: Filesystem | null;
  readonly isFresh: boolean;
  /** The bricks of any volume on the same filesystem. */
  readonly bricks: readonly { volume: VolumeName; path: string }[];
  /** Set if the writes of a brick on its filesystem hang. */
  readonly isHanging?: true;
}

export interface BrickSpace {
  readonly sizeBytes: number;
  /** What clients can still write. */
  readonly freeBytes: number;
  /** The written bytes. Together with `systemBytes` and `reservedBytes` they are the used space in `df`. */
  readonly heldBytes: number;
  /** What a root filesystem or a thin pool holds outside the bricks, which no heal or move copies. Missing elsewhere, and until it is measured. */
  readonly systemBytes?: number;
  /** The part of the rest that storage.reserve keeps free. */
  readonly reservedBytes: number;
}

/** The same for a brick or a subvolume whose space may be unknown. */
export type SpaceIfKnown = { readonly [K in keyof BrickSpace]: number | null };

/** Its space is what it reports to clients (brick-space.ts), which is less than its filesystem has. */
export interface ClusterBrick extends SpaceIfKnown {
  readonly brick: VolumeBrick;
  /** The server, identified by its report or by the names that its peers use; null if no agent reports from it. */
  readonly server: ClusterServer | null;
  /** What its own server reports about it; null if unknown. */
  readonly seen: Brick | null;
  /** Whether its own server is online and reports its bricks without this one. */
  readonly isMissing: boolean;
  /** Whether it has lacked most files of its set for minutes; missing if not. */
  readonly staysUnfilled?: true;
  /** Whether a plan is replacing or filling it, or it was seen nearly empty and is not healed yet; missing if not. */
  readonly isRebuilding?: true;
  /** Whether it has missed writes of a dispersed volume, and no scrub has judged its heal yet; missing if not. */
  readonly isUnchecked?: true;
  /** Whether it is up, but its partners cannot reach it; missing if not. */
  readonly isCutOff?: true;
  /** Whether it is up; null if unknown, for example on an offline server that may still be alive. */
  readonly isUp: boolean | null;
  /** How many bricks of the volume share its filesystem, including this one. */
  readonly sharedBy: number;
  /** Also null if its filesystem has no limit. */
  readonly inodesFree: number | null;
  /** Its filesystem, which no other brick of the volume should share; null if unknown. */
  readonly filesystem: Filesystem | null;
}

/** Its space is that for files, ignoring quotas (volume-space.ts); unknown if that of one data member is. */
export interface Subvolume extends SpaceIfKnown {
  /** From 0, in Gluster's order. */
  readonly index: number;
  readonly bricks: readonly ClusterBrick[];
  readonly freePercent: number | null;
}

/** The values that `df` shows for a mount. */
export interface MountedSpace {
  readonly sizeBytes: number;
  readonly freeBytes: number;
  readonly usedBytes: number;
  /** The part of the used bytes that is not written but reserved by storage.reserve. */
  readonly reservedBytes: number;
}

export interface SetQuota {
  readonly kind: 'set';
  /** Whether `df` on a mount shows the quota instead of the disks (features.quota-deem-statfs). */
  readonly isShown: boolean;
  readonly limitBytes: number;
  readonly usedBytes: number;
  readonly freeBytes: number;
  readonly freePercent: number;
}

export type VolumeQuota =
  | { readonly kind: 'none' }
  /** There may be a quota, but its bricks cannot be read. */
  | { readonly kind: 'unknown'; readonly isShown: boolean }
  | SetQuota;

export interface ClusterVolume {
  readonly volume: Volume;
  /** Servers whose glusterd knows the volume. */
  readonly knownBy: readonly ServerName[];
  /** Whether all online servers among them have the same version, checksum and bricks; null while one does not report these. */
  readonly isConsistent: boolean | null;
  readonly subvolumes: readonly Subvolume[];
  /** The subvolume with the smallest free percentage; null if any is unknown. */
  readonly fullest: Subvolume | null;
  /** The space of all subvolumes, which new subvolumes increase. */
  readonly space: Space | null;
  /** The limit for clients, which new subvolumes do not change. */
  readonly quota: VolumeQuota;
  readonly mounted: MountedSpace | null;
  /** What the clients of shares may still write; missing without shares, and while their use is unknown. */
  readonly promised?: Promises;
}

/** What shares may still take on the filesystems of a volume. */
export interface Promises {
  readonly bytes: number;
  /** The other volumes on these filesystems whose shares are included, sorted. */
  readonly beside: readonly VolumeName[];
}

export interface Cluster {
  readonly now: number;
  readonly servers: readonly ClusterServer[];
  /** Sorted by server, then by path. */
  readonly slots: readonly ClusterSlot[];
  /** The servers that may have more slots than these. */
  readonly serversWithUnknownSlots: ReadonlySet<string>;
  readonly volumes: readonly ClusterVolume[];
  /** The mount points at which plans in progress swap a disk. They need not be slots. */
  readonly swapPlaces: readonly ClusterSlot[];
  /** The servers that a plan in progress retires. They take no new bricks, or they could never leave the pool. */
  readonly retiring: ReadonlySet<string>;
}

export function serverNamed({ servers }: Pick<Cluster, 'servers'>, name: string): ClusterServer | undefined {
  return serversByName(servers).get(name);
}

export function onlineServers({ servers }: Pick<Cluster, 'servers'>): ClusterServer[] {
  return servers.filter(({ isFresh }) => isFresh);
}

export function filesystemAt(cluster: Cluster, server: string, mountPoint: string): Filesystem | undefined {
  return serverNamed(cluster, server)?.filesystems.find((filesystem) => filesystem.mountPoint === mountPoint);
}

export function volumeById(cluster: Cluster, id: VolumeId): ClusterVolume | undefined {
  return volumesById(cluster).get(id);
}

/** Several pools may have a volume of the same name. */
export function volumesNamed({ volumes }: Cluster, name: string): readonly ClusterVolume[] {
  return volumesByName(volumes).get(name) ?? [];
}

/** The first of them. */
export function volumeByName(cluster: Cluster, name: string): ClusterVolume | undefined {
  return volumesNamed(cluster, name)[0];
}

/** All bricks of a volume with their state, in Gluster's order. */
export function bricksOf(volume: ClusterVolume): ClusterBrick[] {
  // Several times faster than `flatMap`, and most checks of a volume begin here.
  return ([] as ClusterBrick[]).concat(...volume.subvolumes.map(({ bricks }) => bricks));
}

/** The subvolumes that have a brick on the server with this name. */
export function subvolumesOn({ subvolumes }: ClusterVolume, name: string): Subvolume[] {
  return subvolumes.filter(({ bricks }) => bricks.some(({ server }) => server?.name === name));
}

/** `gluster1:/bricks/b1/vol1-1`: a brick in Gluster's notation. */
export function brickSpec(brick: { readonly host: string; readonly path: string }): string {
  return `${brick.host}:${brick.path}`;
}

/** The filesystems with the files of a subvolume, as keys. */
export function dataFilesystemsOf({ bricks }: { readonly bricks: readonly ClusterBrick[] }): string[] {
  return bricks.flatMap(({ brick, server, filesystem }) =>
    brick.isArbiter || server === null || filesystem === null
      ? []
      : [`${server.name} ${filesystem.deviceNumber}`],
  );
}

const serversByName = memoize(
  (servers: readonly ClusterServer[]): ReadonlyMap<string, ClusterServer> =>
    new Map(servers.map((server) => [server.name, server])),
);

const volumesById = memoize(
  ({ volumes }: Cluster): ReadonlyMap<VolumeId, ClusterVolume> =>
    new Map(volumes.map((each) => [each.volume.id, each])),
);

const volumesByName = memoize(
  (volumes: readonly ClusterVolume[]): ReadonlyMap<string, readonly ClusterVolume[]> =>
    Map.groupBy(volumes, ({ volume }) => volume.name),
);

/** Whether its agent has the release of the coordinator. Otherwise it gets no orders (pool/one-release.ts). */
export function hasOwnRelease(server: ClusterServer | null | undefined): boolean {
  return server != null && releaseOf(server.state.report.agentVersion) === ownRelease;
}
const ownRelease = releaseOf(version);
