// The operator reboots all servers in turn with `mortar server maintenance`. A file on the client stands in for SSH.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from './cluster.ts';
import { hasCopies } from './site.ts';

const limitMs = 900_000;

export async function rebootAll(
  { site, servers, clients: [desk], mortar }: Cluster,
  note: (line: string) => void,
): Promise<void> {
  const outages = site.volumes.flatMap((volume) =>
    hasCopies(volume) ? [] : ['--allow-outage', volume.name],
  );
  note('operator: mortar server maintenance --all');
  const ended = mortar(
    ['server', 'maintenance', '--all', ...outages, '--run', 'echo $SERVER >/run/reboot'],
    limitMs,
  );
  for (;;) {
    const result = await Promise.race([ended, sleep(2_000, null)]);
    if (result !== null) {
      note(`operator: ${`${result.stdout}${result.stderr}`.trim().split('\n').at(-1)}`);
      if (result.code !== 0) await mortar(['server', 'maintenance', '--end']);
      return;
    }
    const name = await desk?.sh('[ ! -s /run/reboot ] || { cat /run/reboot; rm /run/reboot; }');
    const server = servers.find((each) => each.name === name?.trim());
    if (server === undefined) continue;
    note(`operator: reboots ${server.name}`);
    // A real server takes longer to boot than Mortar needs to miss it.
    await server.reboot(() => sleep(15_000));
  }
}
