// Finds the connected clients that a change of access cuts off. The bricks disconnect them at once, and their mounts end. Only a client with
// an agent shows which directory it has mounted.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { mostConnected } from '../../../shared/model/report/network.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { portOf } from '../cluster/brick-port.ts';
import { bricksOf, type Cluster, type ClusterVolume, serverNamed } from '../cluster/cluster.ts';
import { connectionsIn } from './client-connections.ts';
import { type Access, accessOf, entriesFor, type KnownNames, mayMount } from './volume-access.ts';

interface Client {
  /** Its address if it has no agent. */
  readonly name: string;
  readonly addresses: readonly string[];
  /** Empty if they are unknown. */
  readonly mounts: readonly { readonly at: string; readonly directory: string }[];
}

export interface LostClient extends Client {
  /** The directories that it uses or may use, and can no longer mount. `mounts` has only those that end. */
  readonly directories: readonly string[];
  /** False if it may use only directories that stay open for it. */
  readonly isCertain: boolean;
}

/** The clients of `volume` that one of the `stages` of a change no longer admits, sorted by name. */
export function lostClients(
  cluster: Cluster,
  volume: ClusterVolume,
  stages: readonly Access[],
  known: KnownNames,
): LostClient[] {
  const before = accessOf(volume.volume.options);
  return clientsOf(cluster, volume).flatMap((client) => {
    const { addresses, mounts } = client;
    // An unknown name may be that of this client.
    const isRemoved = (directory: string) => (name: string) =>
      stages.some(({ allow }) => !entriesFor(allow, directory).has(name));
    const wasOpen = (directory: string): boolean =>
      addresses.some((address) => mayMount(before, directory, address, known, isRemoved(directory)));
    const isClosed = (directory: string): boolean =>
      stages.some((after) => !addresses.some((address) => mayMount(after, directory, address, known)));
    const possible =
      mounts.length > 0 ? mounts.map(({ directory }) => directory) : before.allow.directories.keys();
    const open = [...new Set(possible)].filter(wasOpen);
    const directories = open.filter(isClosed);
    if (directories.length === 0) return [];
    return {
      ...client,
      mounts: mounts.filter(({ directory }) => directories.includes(directory)),
      directories,
      isCertain: mounts.length > 0 || directories.length === open.length,
    };
  });
}

/** The hosts outside of the pool that use the volume. Members of the pool log in with a password. */
export function clientsOf(cluster: Cluster, volume: ClusterVolume): Client[] {
  const connected = new Set(connectionsIn(volume).flatMap(({ addresses }) => addresses));
  // A client can have the same address as a server in the network of its containers.
  for (const name of volume.knownBy)
    for (const address of seen(serverNamed(cluster, name)?.state.report.sections.addresses) ?? [])
      connected.delete(address);
  const withoutAgent = new Set(connected);
  const withAgent = cluster.servers.flatMap(({ name, isFresh, state: { report } }): Client[] => {
    const own = seen(report.sections.addresses) ?? [];
    for (const address of own) withoutAgent.delete(address);
    if (volume.knownBy.includes(name)) return [];
    const mounts = ((isFresh && seen(report.sections.mounts)) || [])
      .filter((mount) => mount.volume === volume.volume.name)
      .map(({ mountPoint, source }) => ({ at: mountPoint, directory: directoryOf(source) }));
    const used = own.filter((address) => connected.has(address));
    // A new mount is reported before its connections.
    return used.length + mounts.length === 0
      ? []
      : [{ name, addresses: used.length > 0 ? used : own, mounts }];
  });
  const others = [...withoutAgent].map((address) => ({ name: address, addresses: [address], mounts: [] }));
  return sortedByText([...withAgent, ...others], ({ name }) => name);
}

/** `/shares/photos` for `alpha:/films/shares/photos`. */
function directoryOf(source: string): string {
  return /:\/?[^/:]+(\/.*)$/.exec(source)?.[1]?.replace(/\/+$/, '') || '/';
}

/** Whether `clientsOf` is complete. Each client connects to all bricks, so the whole list of one brick is enough. */
export function areClientsKnown(volume: ClusterVolume): boolean {
  return (
    volume.volume.status !== 'started' ||
    bricksOf(volume).some(
      (brick) => brick.isUp === true && (portOf(brick)?.connected?.length ?? mostConnected) < mostConnected,
    )
  );
}
