// Creates volumes on a lab by hand, as an operator without Mortar would, and reads a client's view of them.

import { mustHaveSucceeded } from '../host/run-command.ts';
import type { Server } from '../servers/server.ts';

export const shapes = {
  'replica 2': { args: ['replica', '2'], bricks: 2 },
  'replica 3': { args: ['replica', '3'], bricks: 3 },
  'disperse 2+1': { args: ['disperse', '3', 'redundancy', '1'], bricks: 3 },
  arbiter: { args: ['replica', '3', 'arbiter', '1'], bricks: 3 },
  distribute: { args: [], bricks: 1 },
} as const;
export type Shape = keyof typeof shapes;

/**
 * Creates and starts a volume with one brick on each of the first servers, and mounts it on the first server. A brick is on `slot`, or in
 * /srv if the layout has it on the root.
 */
export async function makeVolume(
  servers: readonly Server[],
  { name, shape, slot }: { name: string; shape: Shape; slot: string },
): Promise<{ mountPoint: string }> {
  const first = servers[0] as Server;
  const holders = servers.slice(0, shapes[shape].bricks);
  const bricks = holders.map(
    (server) => `${server.host}:${server.hasBricksOnRoot ? '/srv' : slot}/${name}-1`,
  );
  const force = holders.some((server) => server.hasBricksOnRoot) ? ['force'] : [];
  const mountPoint = `/mnt/${name}`;
  await first.sh(
    `gluster --mode=script volume create ${name} ${[...shapes[shape].args, ...bricks, ...force].join(' ')}`,
  );
  await first.sh(`gluster --mode=script volume start ${name}`);
  await first.sh(`mkdir -p ${mountPoint}; ${mountCommand(first, name, mountPoint)}`);
  return { mountPoint };
}

/** Returns the command that mounts a volume from `source`. */
export function mountCommand(
  source: Pick<Server, 'host' | 'layout'>,
  volume: string,
  mountPoint: string,
): string {
  const options = source.layout.family === 'ipv6' ? ' -o xlator-option=transport.address-family=inet6' : '';
  return `mount -t glusterfs${options} ${source.host}:/${volume} ${mountPoint}`;
}

/** Returns the output of `df` for a mount point on a server, in bytes. */
export async function spaceOf(
  server: Server,
  mountPoint: string,
): Promise<{ sizeBytes: number; freeBytes: number; usedBytes: number }> {
  const text = mustHaveSucceeded(
    ['df', mountPoint],
    await server.run(['stat', '-f', '-c', '%S %b %a %f', mountPoint]),
  );
  const [block = 0, total = 0, free = 0, unused = 0] = text.trim().split(' ').map(Number);
  return { sizeBytes: block * total, freeBytes: block * free, usedBytes: block * (total - unused) };
}
