// The disks under the bricks of a server, as the server itself shows them.
import type { Server } from '../servers/server.ts';

export interface Brick {
  readonly volume: string;
  readonly path: string;
  /** `/dev/vda` is the root. */
  readonly device: string;
}

/** The bricks that run on `server`, according to their command lines. */
export async function findBricks(server: Server): Promise<Brick[]> {
  const { stdout } = await server.run(['pgrep', '--list-full', '--exact', 'glusterfsd']);
  const running = [...stdout.matchAll(/--volfile-id (\w+)\..* --brick-name (\S+)/g)];
  const bricks = running.map(async ([, volume = '', path = '']) => {
    const { stdout: number } = await server.run(['findmnt', '-rno', 'MAJ:MIN', '--target', path]);
    const { stdout: nodes } = await server.run(['sh', '-c', "stat --format '%Hr:%Lr %n' /dev/vd?"]);
    return {
      volume,
      path,
      device: new RegExp(`^${number.trim()} (.+)$`, 'm').exec(nodes)?.[1] ?? '/dev/vda',
    };
  });
  return (await Promise.all(bricks)).sort((a, b) => a.path.localeCompare(b.path));
}

export async function findDisks(server: Server): Promise<[device: string, bricks: Brick[]][]> {
  const bricks = await findBricks(server);
  return [...Map.groupBy(bricks, ({ device }) => device)].filter(([device]) => device !== '/dev/vda');
}

export function resizeDisk(server: Server, device: string, sizeBytes: number): void {
  server.growDisk(device.charCodeAt(device.length - 1) - 'a'.charCodeAt(0), sizeBytes);
}

/** Makes each working disk of `volume` that is more than half full twice as large as its filesystem. Returns their devices, with the used space. */
export async function enlargeDisks(server: Server, volume: string): Promise<string[]> {
  const enlarged: string[] = [];
  for (const [device, bricks] of await findDisks(server)) {
    const path = bricks.find((brick) => brick.volume === volume)?.path;
    if (path === undefined) continue;
    const script = `blockdev --getsize64 ${device}; df --output=size,used -B1 ${path} | tail -n 1`;
    const [disk = 0, size = 0, used = 0] = (await server.run(['sh', '-c', script])).stdout
      .trim()
      .split(/\s+/)
      .map(Number);
    if (disk === 0 || disk >= 2 * size || 2 * used < size) continue;
    resizeDisk(server, device, 2 * size);
    enlarged.push(`${device} (${Math.round((100 * used) / size)}% used)`);
  }
  return enlarged;
}
