// Deletes a volume with its bricks, so that the next run has the same disks.
import type { Server } from '../../lab/machinery/servers/server.ts';
import { unmount } from '../../lab/machinery/servers/unmount.ts';
import type { MortarLab } from '../../lab/mortar.ts';

export async function removeVolume(mortar: MortarLab, name: string, mountPoint: string): Promise<void> {
  const [first] = mortar.lab.servers as [Server];
  await first.sh(unmount(mountPoint));
  await first.sh(`gluster --mode=script volume stop ${name} && gluster --mode=script volume delete ${name}`);
  for (const server of mortar.lab.servers) await server.sh(`rm -rf /bricks/b?/${name}-*`);
}
