// The network of a lab: a bridge on which this machine has the address .254, and server i has .i. nspawn creates the links of the servers,
// and the kernel removes them with the servers. There is no route to the outside, so servers only reach the lab.
import { existsSync, readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { waitUntilSync } from '../wait.ts';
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
  return subnets.filter(hasBridge);
}

export function hostAddress(subnet: number): string {
  return `10.77.${subnet}.254`;
}

export function serverAddress(subnet: number, index: number): string {
  return `10.77.${subnet}.${index}`;
}

/** An interface name has 15 characters at most. nspawn names the machine's end of a link `vb-` plus the server's machine name. */
export function bridgeName(subnet: number): string {
  return `mortar-lab${subnet}`;
}

export function machineName(subnet: number, index: number): string {
  return `lab${subnet}-${index}`;
}

/** Returns the name of the machine's end of a server's link. */
export function linkName(subnet: number, index: number): string {
  return `vb-${machineName(subnet, index)}`;
}

export function createBridge(record: LabRecord): void {
  const { subnet } = record;
  const bridge = bridgeName(subnet);
  mustRunSync(['ip', 'link', 'add', bridge, 'address', macAddress(record), 'type', 'bridge']);
  mustRunSync(['ip', 'address', 'add', `${hostAddress(subnet)}/24`, 'dev', bridge]);
  mustRunSync(['ip', 'link', 'set', bridge, 'up']);
}

/** Whether another lab has the subnet of this record, for example a lab in a chroot that started after a reboot. */
export function hasForeignBridge(record: LabRecord): boolean {
  const file = `/sys/class/net/${bridgeName(record.subnet)}/address`;
  return existsSync(file) && readFileSync(file, 'utf8').trim() !== macAddress(record);
}

/** Removes the bridge if it exists. */
export function removeBridge(subnet: number): void {
  if (hasBridge(subnet)) mustRunSync(['ip', 'link', 'delete', bridgeName(subnet)]);
}

/** Removes the link of an ended server. The kernel does this too, but only some time after the server's last process has ended. */
export function removeLink(subnet: number, index: number): void {
  const link = linkName(subnet, index);
  const isGone = () => !existsSync(`/sys/class/net/${link}`);
  // Fails if the kernel has removed it in the meantime.
  if (!isGone()) runCommandSync(['ip', 'link', 'delete', link]);
  if (!waitUntilSync(isGone, 5_000)) throw new MortarError('conflict', `${link} cannot be removed`);
}

/** Disconnects (`down`) or connects (`up`) the link of a running server. */
export function setLink(subnet: number, index: number, state: 'up' | 'down'): void {
  mustRunSync(['ip', 'link', 'set', linkName(subnet, index), state]);
}

function hasBridge(subnet: number): boolean {
  return existsSync(`/sys/class/net/${bridgeName(subnet)}`);
}

/** Marks a bridge as this lab's. Addresses that begin with 02 are free for local use. */
function macAddress({ name, owner }: LabRecord): string {
  const digits = sha256Hex(`${name} ${owner.pid} ${owner.startTicks}`).slice(0, 10);
  return `02${digits.replace(/../g, ':$&')}`;
}
