// A pool for many histories: real servers with Mortar, and a machine that only mounts volumes. Between two histories everything that the
// last one created is removed, which is ten times as fast as booting new servers.

import { type MortarLab, startMortarLab } from '../../mortar.ts';
import { waitUntilConnected } from '../cluster/gluster-pool.ts';
import type { Distribution } from '../host/lab-record.ts';
import type { Server } from '../servers/server.ts';
import { disksPerServer } from './cluster-model.ts';

export interface Pool {
  readonly mortar: MortarLab;
  /** The servers with glusterd. */
  readonly servers: readonly Server[];
  readonly client: Server;
  /** The first three numbers of their addresses. */
  readonly network: string;
  /** Gives the peers other names, in order, as if the pool had been formed with these. Clients look for another glusterd by them. */
  namePeers(names: readonly string[]): Promise<void>;
  /** Restores the initial state. Throws if that is no longer possible. */
  clear(): Promise<void>;
  stop(): Promise<void>;
}

export const serversInPool = 3;
/** mkfs.xfs needs at least 300 MB. */
const diskSizeBytes = 400 * 1024 ** 2;
const pristine = '/var/tmp/glusterd-pristine';

export async function startPool(options: {
  name: string;
  distribution: Distribution;
  say: (line: string) => void;
}): Promise<Pool> {
  const slots = Array.from({ length: disksPerServer }, (_, at) => `/bricks/b${at + 1}`);
  const mortar = await startMortarLab({
    ...options,
    servers: serversInPool + 1,
    clients: 1,
    diskSizeBytes,
    slots,
  });
  const servers = mortar.lab.servers.slice(0, serversInPool);
  const client = mortar.lab.server(serversInPool + 1);
  const pool: Pool = {
    mortar,
    servers,
    client,
    network: client.address.slice(0, client.address.lastIndexOf('.')),
    async namePeers(names) {
      const edits = servers.map(({ name }, at) => `s/^hostname1=${name}$/hostname1=${names[at]}/`);
      const script = `systemctl stop glusterd
        sed -i '${edits.join(';')}' /var/lib/glusterd/peers/*
        systemctl start glusterd`;
      await Promise.all(servers.map((server) => server.sh(script)));
      await waitUntilConnected(servers);
    },
    async clear() {
      await client.sh(
        'for at in /mnt/*; do umount -l "$at"; rmdir "$at"; done 2>/dev/null; rm -f /var/tmp/written-*',
      );
      await Promise.all(servers.map(clearServer));
      await waitUntilConnected(servers);
      await mortar.until('the pool to be as it was', () => isCalm(mortar));
    },
    stop: mortar.stop,
  };
  try {
    await client.sh('systemctl disable --quiet --now mortar-agent mortar-privileged');
    await mortar.send('DELETE', `/v1/servers/${client.name}`, {});
    await Promise.all(servers.map((server) => server.sh(prepareScript(servers))));
    return pool;
  } catch (error) {
    await mortar.stop();
    throw error;
  }
}

/** Adds the other spellings of a server's name to its hosts file, after the existing one. */
function prepareScript(servers: readonly Server[]): string {
  const edits = servers.map(
    ({ index, name }) => `s/\\t${name}$/\\t${name} g${index} ${name}.storage.example.org/`,
  );
  return `
    cp -a /var/lib/glusterd ${pristine}
    sed -i '${edits.join(';')}' /etc/hosts`;
}

/** On Debian, stopping glusterd also stops the bricks and all other Gluster processes. */
async function clearServer(server: Server): Promise<void> {
  await server.sh(`
    systemctl stop glusterd
    systemctl reset-failed glusterd 2>/dev/null || true
    rm -rf /var/lib/glusterd /run/gluster/vols
    cp -a ${pristine} /var/lib/glusterd
    find /bricks -mindepth 2 -delete
    systemctl start glusterd`);
}

async function isCalm(mortar: MortarLab): Promise<boolean> {
  const { counts, status } = await mortar.get('/v1/health');
  if (counts.volumes === 0 && status === 'ok' && counts.servers.fresh === serversInPool) return true;
  throw new Error(JSON.stringify(await mortar.get('/v1/findings')));
}
