// The ways in which clusters differ before anyone has typed a command: where bricks are, and how servers reach each other.

export const layoutChoices = {
  /** Where bricks are created by hand. `root`: on a small root filesystem. `mixed`: so on servers 1, 3, …, and on disks on the others. */
  bricks: ['disks', 'root', 'mixed'],
  /** `addresses`: a server resolves only its own name, by Debian's line with 127.0.1.1. */
  hosts: ['names', 'addresses'],
  /** `two`: GlusterFS has a network of its own, with the names san1, san2, …, which this machine does not reach. */
  networks: ['one', 'two'],
  /** The only family of all networks, and so of the bus. */
  family: ['ipv4', 'ipv6'],
} as const;

export type Layout = { readonly [Key in keyof typeof layoutChoices]: (typeof layoutChoices)[Key][number] };

export const defaultLayout: Layout = { bricks: 'disks', hosts: 'names', networks: 'one', family: 'ipv4' };

export function hasBricksOnRoot({ bricks }: Layout, index: number): boolean {
  return bricks === 'root' || (bricks === 'mixed' && index % 2 === 1);
}
