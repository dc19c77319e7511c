// The addresses and names in a lab. Server i has the number i in each network, and this machine has 254 in the main one.
import type { Layout } from '../layout.ts';
import { type LabRecord, serverName } from './lab-record.ts';

export const networks = ['main', 'storage'] as const;
export type Network = (typeof networks)[number];

export type AddressPlan = Pick<LabRecord, 'subnet' | 'layout'>;

export function networksOf(layout: Layout): readonly Network[] {
  return layout.networks === 'two' ? networks : ['main'];
}

export function glusterNetwork(layout: Layout): Network {
  return layout.networks === 'two' ? 'storage' : 'main';
}

export function addressIn(network: Network, { subnet, layout }: AddressPlan, index: number): string {
  const range = network === 'main' ? 77 : 78;
  return layout.family === 'ipv4' ? `10.${range}.${subnet}.${index}` : `fd${range}:${subnet}::${index}`;
}

export function nameIn(network: Network, index: number): string {
  return network === 'main' ? serverName(index) : `san${index}`;
}

export function hostAddress(plan: AddressPlan): string {
  return addressIn('main', plan, 254);
}

/** Returns the name or address by which peers and bricks refer to a server. */
export function glusterHost(plan: AddressPlan, index: number): string {
  const network = glusterNetwork(plan.layout);
  return plan.layout.hosts === 'names' ? nameIn(network, index) : addressIn(network, plan, index);
}

export function withPrefix(address: string): string {
  return `${address}/${address.includes(':') ? 64 : 24}`;
}

/** Returns the options of `ip address` that make an address usable at once. IPv6 would first look for duplicates. */
export function addressOptions(layout: Layout): string[] {
  return layout.family === 'ipv6' ? ['nodad'] : [];
}
