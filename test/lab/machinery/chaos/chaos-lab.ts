// The lab for fault tests: four servers, a replica 3 volume with room for many changes, and a writer that keeps writing through a FUSE
// mount and stores the checksum of each acknowledged write.

import { type MortarLab, startMortarLab, writerProgram } from '../../mortar.ts';
import { waitUntilConnected } from '../cluster/gluster-pool.ts';
import { makeVolume } from '../cluster/volume.ts';
import type { Server } from '../servers/server.ts';

export const chaosVolume = 'vol1';

export interface ChaosLab {
  readonly mortar: MortarLab;
  readonly writer: ChaosWriter;
  /** Has the mount and the writer; its power and network are never cut. */
  readonly first: Server;
  /** Has a separate filesystem for the files that Mortar and glusterd write under /var, so that it can be filled. */
  readonly second: Server;
  /** Loses its power and its network. The replaced brick moves from this server to the fourth one, and back the next time. */
  readonly third: Server;
  stop(): Promise<void>;
}

export interface ChaosWriter {
  /** Stops the writer. `error` is the error that stopped it before, or null. */
  stop(): Promise<{ written: number; error: string | null }>;
  /** Reads everything back through a new mount. */
  verify(): Promise<{ files: number; wrong: number; examples: string[] }>;
}

const mebibyte = 1024 ** 2;
/** How long clients wait for an offline server. The default of 42 s would take most of a run. glusterd sleeps for 5 s. */
const pingTimeoutSeconds = 15;
/** How often the daemon checks for pending heals. With the default of 10 min, a run would mostly wait for it. */
const healTimeoutSeconds = 5;
/** Free space on the first disk: less than half of it, so that an expansion is due, and more than the writer needs. */
const freeBytes = 450 * mebibyte;
/** Slow for a disk. `mostBytes` is much more than a run can write. */
const bytesPerSecond = mebibyte;
/** Longer than all faults in sequence take. */
const longestRunMs = 3_600_000;
const mostBytes = 10_000 * mebibyte;

/** Boots the lab with room for `changes` changes, and starts the writer. */
export async function startChaosLab(options: {
  name: string;
  changes: number;
  say?: (line: string) => void;
}): Promise<ChaosLab> {
  const slots = Array.from({ length: options.changes + 1 }, (_, index) => `/bricks/b${index + 1}`);
  const mortar = await startMortarLab({
    name: options.name,
    servers: 4,
    diskSizeBytes: 1024 * mebibyte,
    slots,
    ...(options.say === undefined ? {} : { say: options.say }),
  });
  try {
    const [first, second, third] = mortar.lab.servers as [Server, Server, Server];
    await makeVarSmall(second);
    await waitUntilConnected(mortar.lab.servers);
    const { mountPoint } = await makeVolume(mortar.lab.servers, {
      name: chaosVolume,
      shape: 'replica 3',
      slot: '/bricks/b1',
    });
    await first.fillFilesystem('/bricks/b1', freeBytes);
    const options = {
      'network.ping-timeout': pingTimeoutSeconds,
      'cluster.heal-timeout': healTimeoutSeconds,
      // Without this option no files are moved, because clients would not find some of them afterwards.
      'cluster.lookup-optimize': 'off',
    };
    for (const [option, value] of Object.entries(options)) {
      await first.sh(`gluster --mode=script volume set ${chaosVolume} ${option} ${value}`);
    }
    await mortar.until('the volume to be known', () => mortar.has(`/v1/volumes/${chaosVolume}`));
    return { mortar, writer: startWriter(first, mountPoint), first, second, third, stop: mortar.stop };
  } catch (error) {
    await mortar.stop();
    throw error;
  }
}

/**
 * The root of a server is on the disk of this machine, which tests must not fill. The directories under /var used by glusterd and Mortar
 * are therefore moved to a filesystem of 160 MiB, of which Mortar requires 64 MiB free.
 */
async function makeVarSmall(server: Server): Promise<void> {
  await server.sh(`
    systemctl stop mortar-agent mortar-privileged glusterd
    mkdir -p /var/small
    mount -t tmpfs -o size=160m tmpfs /var/small
    for directory in lib/glusterd lib/mortar log/glusterfs; do
      mkdir -p "/var/small/$directory"
      cp -a "/var/$directory/." "/var/small/$directory/"
      mount --bind "/var/small/$directory" "/var/$directory"
    done
    systemctl start glusterd mortar-privileged mortar-agent`);
}

function startWriter(server: Server, mountPoint: string): ChaosWriter {
  const manifest = '/var/tmp/chaos.jsonl';
  const ended = server.sh(`${writerProgram} write ${mountPoint} ${manifest} ${mostBytes} ${bytesPerSecond}`, {
    timeoutMs: longestRunMs,
  });
  // `stop` returns the error; this prevents an unhandled rejection before that.
  ended.catch(() => undefined);
  return {
    async stop() {
      await server.sh(`touch ${manifest}.stop`);
      return JSON.parse(await ended);
    },
    async verify() {
      const fresh = `${mountPoint}-again`;
      await server.sh(`mkdir -p ${fresh}; mount -t glusterfs ${server.name}:/${chaosVolume} ${fresh}`);
      return JSON.parse(await server.sh(`${writerProgram} verify ${fresh} ${manifest}`));
    },
  };
}
