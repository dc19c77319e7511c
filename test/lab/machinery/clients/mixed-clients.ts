// Runs mixed-client.ts on servers of a lab, each in a directory of its own on /mnt/VOLUME.
import type { Server } from '../servers/server.ts';
import { expectVerified } from './expect-intact.ts';

/** For the `binds` of the lab. */
export const mixedClientBind = {
  host: new URL('./mixed-client.ts', import.meta.url).pathname,
  server: '/usr/lib/mortar/test/mixed-client.ts',
  readOnly: true,
};

export async function mountMixedClients(servers: readonly Server[], volume: string) {
  const [mountPoint, list] = [`/mnt/${volume}`, `/var/tmp/${volume}.json`];
  const onEach = (script: string) =>
    Promise.all(servers.map((server) => server.sh(script, { timeoutMs: 7_200_000 })));
  const run = (action: string, rest = '') =>
    onEach(
      `/usr/lib/mortar/bin/node ${mixedClientBind.server} ${action} ${mountPoint}/$(hostname) ${list} ${rest}`,
    );
  const mount = `mount -t glusterfs $(hostname):/${volume} ${mountPoint}`;
  await onEach(
    `mkdir -p ${mountPoint}; mountpoint -q ${mountPoint} || ${mount}; mkdir ${mountPoint}/$(hostname)`,
  );

  /** Resolves with the errors of all clients. Stale handles are errors if a client gets more than `mostStale`. */
  const fillTo = async (percent: number, bytesPerSecond: number, mostStale = 0): Promise<string[]> =>
    (await run('write', `${percent} ${bytesPerSecond}`)).flatMap((output) => {
      const { errors, repeated } = JSON.parse(output);
      if (repeated.length > 0) process.stderr.write(`${volume}: ${repeated.length} stale handles\n`);
      return [...errors, ...repeated.slice(mostStale)];
    });

  return {
    fillTo,
    async writeDuring(event: () => Promise<unknown>, bytesPerSecond: number): Promise<string[]> {
      const [errors] = await Promise.all([
        // When the bricks change, a rename between directories can make one call of each worker fail.
        fillTo(90, bytesPerSecond, 3),
        event().finally(() => onEach(`touch ${list}.stop`)),
      ]);
      await onEach(`rm ${list}.stop`);
      return errors;
    },
    /** Reads everything through new mounts. */
    async verify(): Promise<void> {
      await onEach(`umount -l ${mountPoint}; ${mount}`);
      for (const output of await run('verify')) await expectVerified(output);
    },
  };
}
