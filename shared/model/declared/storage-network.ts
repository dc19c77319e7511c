// The names and addresses of a declared host that may have a second network for GlusterFS.
import { memoize } from '../../lib/memoize.ts';
import type { HostsEntry } from '../configuration/bundle.ts';
import type { HostName, ServerName } from '../names.ts';
import type { DeclaredCluster, Machine } from './declared-cluster.ts';

/** Returns the host of its peer and of its bricks in new volumes. */
export function storageHostOf({ name, storage_name, storage_address }: Machine): HostName {
  return storage_name ?? (storage_address as HostName | undefined) ?? name;
}

/** The same for each declared server. */
export const storageHosts = memoize(
  ({ servers }: DeclaredCluster): ReadonlyMap<ServerName, HostName> =>
    new Map(servers.map((server) => [server.name, storageHostOf(server)])),
);

export function storageAddressOf({ address, storage_address }: Machine): string {
  return storage_address ?? address;
}

export function declaredAddressesOf(machine: Machine): string[] {
  return [...new Set([machine.address, storageAddressOf(machine)])];
}

/** Returns its lines of a hosts file. */
export function hostsEntriesOf(machine: Machine): HostsEntry[] {
  const { name, aliases, address, storage_name } = machine;
  const storage =
    storage_name === undefined ? [] : [{ address: storageAddressOf(machine), names: [storage_name] }];
  return [{ address, names: [name, ...aliases] }, ...storage];
}
