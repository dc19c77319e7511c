// The pool of a history: real servers with Mortar, and a machine that only mounts volumes.

import { type MortarLab, startMortarLab } from '../../mortar.ts';
import { waitUntilConnected } from '../cluster/gluster-pool.ts';
import type { Server } from '../servers/server.ts';
import { type Cluster, disksPerServer, spell } from './cluster-model.ts';
import type { Site } from './site.ts';

export interface Pool {
  readonly site: Site;
  readonly mortar: MortarLab;
  /** The servers with glusterd. */
  readonly servers: readonly Server[];
  readonly client: Server;
}

/** mkfs.xfs needs at least 300 MB. */
const diskSizeBytes = 400 * 1024 ** 2;

export async function startPool(name: string, site: Site, say: (line: string) => void): Promise<Pool> {
  const mortar = await startMortarLab({
    ...site,
    name,
    say,
    servers: site.servers + 1,
    clients: 1,
    diskSizeBytes,
    rootSizeBytes: diskSizeBytes,
    slots: Array.from({ length: disksPerServer }, (_, at) => `/bricks/b${at + 1}`),
  });
  const client = mortar.lab.server(site.servers + 1);
  try {
    await client.sh('systemctl disable --quiet --now mortar-agent mortar-privileged');
    await mortar.send('DELETE', `/v1/servers/${client.name}`, {});
    return { site, mortar, servers: mortar.lab.servers.slice(0, site.servers), client };
  } catch (error) {
    await mortar.stop();
    throw error;
  }
}

/** Gives the peers the spelling of the cluster, as if the pool had been formed with it. Clients look for another glusterd by these names. */
export async function namePeers({ servers }: Pool, cluster: Cluster): Promise<void> {
  const aliases = servers.map(
    ({ host, index }) =>
      `s/\\t${host}$/& ${spell(cluster, index, 'short')} ${spell(cluster, index, 'long')}/`,
  );
  const peers = servers.map(({ host, index }) => `s/^hostname1=${host}$/hostname1=${spell(cluster, index)}/`);
  const script = `systemctl stop glusterd
    sed -i '${aliases.join(';')}' /etc/hosts
    sed -i '${peers.join(';')}' /var/lib/glusterd/peers/*
    systemctl start glusterd`;
  await Promise.all(servers.map((server) => server.sh(script)));
  await waitUntilConnected(servers);
}
