// The networks of a lab: a bridge for each. nspawn creates the links of the servers, and the kernel removes them with the servers. There
// is no route to the outside, so servers only reach the lab.
import { existsSync, readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { waitFor, waitUntilSync } from '../wait.ts';
import { addressOptions, hostAddress, type Network, networks, networksOf, withPrefix } from './addresses.ts';
import type { LabRecord } from './lab-record.ts';
import { mustRunSync, runCommandSync } from './run-command.ts';

/** 10.77.1 to 10.77.250, which are more labs than fit on a machine. The special values of the byte are left out. */
const subnets = Array.from({ length: 250 }, (_, index) => index + 1);

/** Returns the lowest subnet number that is not used by a lab or by the machine's own addresses. Throws `conflict` if none is free. */
export function allocateSubnet(taken: readonly number[], machineAddresses: readonly string[]): number {
  const free = subnets.find(
    (subnet) =>
      !taken.includes(subnet) && !machineAddresses.some((address) => address.startsWith(`10.77.${subnet}.`)),
  );
  if (free === undefined) throw new MortarError('conflict', 'all 250 networks of labs are taken');
  return free;
}

export function machineAddresses(): string[] {
  return Object.values(networkInterfaces()).flatMap((addresses) => (addresses ?? []).map((a) => a.address));
}

/** Returns the subnets that have a bridge. `machineAddresses` omits a bridge without running servers, and its lab may have no record here. */
export function bridgedSubnets(): number[] {
  return subnets.filter((subnet) => bridgesOf(subnet).length > 0);
}

/** An interface name has 15 characters at most. nspawn names the machine's end of a link `vb-` plus the server's machine name. */
export function bridgeName(subnet: number, network: Network = 'main'): string {
  return `mortar-${network === 'main' ? 'lab' : 'san'}${subnet}`;
}

export function machineName(subnet: number, index: number): string {
  return `lab${subnet}-${index}`;
}

/** Returns the name of the machine's end of a server's link. */
export function linkName(subnet: number, index: number, network: Network = 'main'): string {
  return `${network === 'main' ? 'vb' : 'vs'}-${machineName(subnet, index)}`;
}

export function createBridges(record: LabRecord): void {
  const { subnet, layout } = record;
  for (const network of networksOf(layout)) {
    mustRunSync([
      'ip',
      'link',
      'add',
      bridgeName(subnet, network),
      'up',
      'address',
      macAddress(record),
      'type',
      'bridge',
    ]);
  }
  const address = withPrefix(hostAddress(record));
  mustRunSync(['ip', 'address', 'add', address, 'dev', bridgeName(subnet), ...addressOptions(layout)]);
}

/** Connects a starting server to a network. nspawn does that for the main network of a container. */
export async function plugLink(subnet: number, index: number, network: Network): Promise<void> {
  const link = linkName(subnet, index, network);
  await waitFor(`${link} to appear`, 30_000, () => hasInterface(link));
  mustRunSync(['ip', 'link', 'set', link, 'master', bridgeName(subnet, network), 'up']);
}

/** Whether another lab has the subnet of this record, for example a lab in a chroot that started after a reboot. */
export function hasForeignBridge(record: LabRecord): boolean {
  const file = `/sys/class/net/${bridgeName(record.subnet)}/address`;
  return existsSync(file) && readFileSync(file, 'utf8').trim() !== macAddress(record);
}

export function removeBridges(subnet: number): void {
  for (const bridge of bridgesOf(subnet)) mustRunSync(['ip', 'link', 'delete', bridge]);
}

/** Removes the links of an ended server. The kernel does this too, but only some time after the server's last process has ended. */
export function removeLinks(subnet: number, index: number): void {
  for (const link of linksOf(subnet, index)) {
    // Fails if the kernel has removed it in the meantime.
    runCommandSync(['ip', 'link', 'delete', link]);
    if (!waitUntilSync(() => !hasInterface(link), 5_000))
      throw new MortarError('conflict', `${link} cannot be removed`);
  }
}

/** Disconnects (`down`) or connects (`up`) the links of a running server: all, or `only` that to one network. */
export function setLinks(subnet: number, index: number, state: 'up' | 'down', only?: Network): void {
  const links = only === undefined ? linksOf(subnet, index) : [linkName(subnet, index, only)];
  for (const link of links) mustRunSync(['ip', 'link', 'set', link, state]);
}

/** Returns the bridges of a lab that exist. */
export function bridgesOf(subnet: number): string[] {
  return networks.map((network) => bridgeName(subnet, network)).filter(hasInterface);
}

/** Returns the links of a server that exist. */
export function linksOf(subnet: number, index: number): string[] {
  return networks.map((network) => linkName(subnet, index, network)).filter(hasInterface);
}

function hasInterface(name: string): boolean {
  return existsSync(`/sys/class/net/${name}`);
}

/** Marks a bridge as this lab's. Addresses that begin with 02 are free for local use. */
function macAddress({ name, owner }: LabRecord): string {
  const digits = sha256Hex(`${name} ${owner.pid} ${owner.startTicks}`).slice(0, 10);
  return `02${digits.replace(/../g, ':$&')}`;
}
