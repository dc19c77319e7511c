// Forms a trusted storage pool from the servers of a lab.
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { Server } from '../servers/server.ts';
import { waitFor } from '../wait.ts';

/** Starts glusterd on all servers and enables it at boot. */
export async function startGluster(servers: readonly Server[]): Promise<void> {
  await Promise.all(
    servers.map((server) => server.sh('systemctl enable --quiet --no-reload --now glusterd')),
  );
}

/** Probes all servers into one pool under the hosts of their layout, and waits until each server sees all others connected. */
export async function formPool(servers: readonly Server[]): Promise<void> {
  const [first, second, ...others] = servers;
  if (first === undefined || second === undefined) return;
  for (const peer of [second, ...others]) await first.sh(`gluster --mode=script peer probe ${peer.host}`);
  await waitUntilConnected(servers);
  // The others know the probing server only by its address until one of them probes it by name.
  await second.sh(`gluster --mode=script peer probe ${first.host}`);
  await waitUntilConnected(servers);
}

/** Resolves when each server sees all others connected. */
export async function waitUntilConnected(servers: readonly Server[]): Promise<void> {
  await waitFor('all peers to be connected', 60_000, async () => {
    const lists = await Promise.all(servers.map((server) => server.sh('gluster peer status')));
    return lists.every((list) => countConnected(list) === servers.length - 1);
  });
}

function countConnected(status: string): number {
  if (/^Connection failed/m.test(status)) throw new MortarError('command-failed', 'glusterd does not answer');
  return status.split('\n').filter((line) => line.includes('Peer in Cluster (Connected)')).length;
}
