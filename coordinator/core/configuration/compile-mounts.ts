// Compiles the mounts of one machine from the declaration and the existing volumes. A volume is mounted from the servers in its brick
// names, and only after it is started. Until then its mount stays unchanged, so missing information does no harm.

import { compareText } from '../../../shared/lib/compare-text.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { misspeltFor } from '../../../shared/lib/did-you-mean.ts';
import { isIpv4Address, isIpv6Address } from '../../../shared/lib/ip-address.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { type BundleMount, mostVolfileServers } from '../../../shared/model/configuration/bundle.ts';
import { mountPointForS3 } from '../../../shared/model/configuration/s3-content.ts';
import type { DeclaredCluster, Machine } from '../../../shared/model/declared/declared-cluster.ts';
import { declaredAddressesOf, hostsEntriesOf } from '../../../shared/model/declared/storage-network.ts';
import { isServerName, type ServerName } from '../../../shared/model/names.ts';
import { usesIpv6 } from '../../../shared/model/volume/ipv6.ts';
import { hasQuota, subvolumesOf, type Volume } from '../../../shared/model/volume/volume.ts';
import { withWholeFiles } from '../../../shared/model/volume/whole-files.ts';
import { bricksOf, type Cluster, type ClusterVolume } from '../cluster/cluster.ts';
import { stableList } from '../cluster/stable-list.ts';
import { namesOnLoopback } from '../pool/resolved-names.ts';

/** The size of a mount with nine servers of usual names and some options. */
export const charsOfMount = 600;

export interface MountableVolume {
  /**
   * The servers by the names in the volume's bricks, which every client must resolve anyway; sorted. Names that a mount does not accept are
   * replaced or left out.
   */
  readonly servers: readonly ServerName[];
  /** Why the volume cannot be mounted yet, as a clause; null if it can. */
  readonly waits: string | null;
  /** Who may mount it: the value of auth.allow. */
  readonly allow?: string | undefined;
  /** Set until the first share has turned quotas on. */
  readonly lacksQuota?: boolean;
  readonly isIpv6?: boolean;
  readonly kind?: Volume['kind'];
}

export interface MountableVolumes {
  readonly byName: ReadonlyMap<string, MountableVolume>;
  /** Whether any server has reported its volumes. */
  readonly areKnown: boolean;
  /** The names that resolve to a loopback address on some server. */
  readonly onLoopback?: ReadonlySet<string>;
}

export const unknownVolumes: MountableVolumes = { byName: new Map(), areKnown: false };

/** The volumes of `cluster`, by the last report of each. It is the same object until one of them changes. */
export const mountableVolumes = memoize((cluster: Cluster): MountableVolumes => {
  const groups = Map.groupBy(cluster.volumes, ({ volume }) => volume.name);
  const entries = stableList(
    [...groups.values()].flatMap(([first, ...others]) =>
      first === undefined ? [] : [entryOf(first.volume, others.length + 1, ...replacedHosts(first))],
    ),
  );
  return toMountable(
    entries,
    groups.size > 0 || cluster.servers.some(({ gluster }) => gluster !== null),
    ...cluster.servers.filter(({ role }) => role === 'server').flatMap(namesOnLoopback),
  );
});

type Entry = readonly [name: string, volume: MountableVolume];

const toMountable = memoize(
  (entries: readonly Entry[], areKnown: boolean, ...onLoopback: readonly string[]) => ({
    byName: new Map(entries),
    areKnown,
    onLoopback: new Set(onLoopback),
  }),
);

/** Clients of GlusterFS 10 and 11 have no common notation for IPv6 addresses. The names of their servers replace them. */
function replacedHosts(volume: ClusterVolume): ServerName[] {
  return bricksOf(volume).flatMap(({ brick, server }) =>
    isServerName(brick.host) ? [] : (server?.name ?? []),
  );
}

/** `count` is the number of volumes with its name. */
const entryOf = memoize((volume: Volume, count: number, ...replaced: readonly ServerName[]): Entry => {
  const { name } = volume;
  if (count > 1)
    return [name, { servers: [], waits: `there are ${counted(count, 'volume')} called ${name}` }];
  const hosts = subvolumesOf(volume).flatMap((bricks) => bricks.map(({ host }) => host));
  const servers = [...new Set([...hosts.filter(isServerName), ...replaced])].sort(compareText);
  const known = { servers, allow: volume.options['auth.allow'], isIpv6: usesIpv6(volume), kind: volume.kind };
  if (volume.status === 'started') return [name, { ...known, waits: null, lacksQuota: !hasQuota(volume) }];
  return [name, { ...known, waits: `the volume ${name} is not started` }];
});

/** The mounts of `machine`, sorted by mount point; undefined if none is declared for it. */
export function compileMounts(
  cluster: DeclaredCluster,
  machine: string,
  volumes: MountableVolumes,
): BundleMount[] | undefined {
  const declared = (cluster.mounts ?? []).filter(({ on }) => setOf(on).has(machine));
  if (declared.length === 0) return undefined;
  const own = ownSources(machinesByName(cluster.servers, cluster.clients).get(machine), volumes);
  return declared
    .map(({ volume, at, options }): BundleMount => {
      const lookUp = at === mountPointForS3(volume) ? volumeForGateway : volumeNamed;
      const { servers, waits, isIpv6, kind } = lookUp(volume, volumes);
      // The machine itself comes first: it is reachable as long as its own mounts are in use.
      const inOrder = [...servers].sort(
        (a, b) => Number(own.has(b)) - Number(own.has(a)) || compareText(a, b),
      );
      const mount = {
        volume,
        at,
        servers: inOrder.slice(0, mostVolfileServers).map((host) => own.get(host) ?? host),
        options: withWholeFiles(options, kind),
        waits,
      };
      return isIpv6 && !isDeclaredAsIpv4(inOrder[0], cluster) ? { ...mount, isIpv6 } : mount;
    })
    .sort((a, b) => compareText(a.at, b.at));
}

/** The name of a server can belong to a management network on IPv4, where glusterd listens too. */
function isDeclaredAsIpv4(name: ServerName | undefined, { servers }: DeclaredCluster): boolean {
  return servers.some((server) => server.name === name && isIpv4Address(server.address));
}

const setOf = memoize((names: readonly string[]) => new Set(names));
const machinesByName = memoize(
  (servers: readonly Machine[], clients: readonly Machine[]): ReadonlyMap<string, Machine> =>
    new Map([...servers, ...clients].map((machine) => [machine.name, machine])),
);

/**
 * What `machine` mounts from, for each of its own names and addresses. A client that has connected over the loopback reaches no backup
 * server, so the address replaces a name on Debian's line with 127.0.1.1. That line does not affect IPv6.
 */
function ownSources(
  machine: Machine | undefined,
  { onLoopback }: MountableVolumes,
): ReadonlyMap<string, ServerName> {
  if (machine === undefined) return new Map();
  const ofNames = hostsEntriesOf(machine).flatMap(({ address, names }) =>
    names.map((name) => [name, onLoopback?.has(name) && !isIpv6Address(address) ? address : name]),
  );
  const ofAddresses = declaredAddressesOf(machine).map((address) => [address, address]);
  return new Map([...ofNames, ...ofAddresses] as [string, ServerName][]);
}

/** The volume called `name`. If it is missing, `waits` says so. */
export function volumeNamed(name: string, { byName, areKnown }: MountableVolumes): MountableVolume {
  const known = byName.get(name);
  if (known !== undefined) return known;
  const meant = misspeltFor(name, [...byName.keys()]);
  const waits = areKnown
    ? `there is no volume ${name} yet${meant === null ? '' : `; did you mean ${meant}?`}`
    : `no server has said yet whether there is a volume ${name}`;
  return { servers: [], waits };
}

/** Like `volumeNamed`, but a gateway also waits for the first share: it reads the options that shares need only when it mounts. */
export function volumeForGateway(name: string, volumes: MountableVolumes): MountableVolume {
  const volume = volumeNamed(name, volumes);
  return volume.lacksQuota === true
    ? { ...volume, waits: `the shares of ${name} are not set up yet` }
    : volume;
}
