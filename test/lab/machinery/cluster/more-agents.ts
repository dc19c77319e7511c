// Starts additional agents on a server under separate names, to simulate many agents on few servers.
import type { MortarLab } from '../../mortar.ts';

/** Starts as many agents on each server as `counts` says and returns their names. `more12` is the second additional agent on server 1. */
export async function startMoreAgents(
  mortar: MortarLab,
  counts: Readonly<Record<string, number>>,
): Promise<string[]> {
  const names: string[] = [];
  const uses = Object.values(counts).reduce((sum, count) => sum + count, 0);
  const { body } = await mortar.send('POST', '/v1/join-tokens', { uses });
  for (const server of mortar.lab.servers) {
    for (let number = 1; number <= (counts[server.name] ?? 0); number += 1) {
      const name = `more${server.index}${number}`;
      await server.sh(
        `sed 's|^name = .*|name = "${name}"\\nstate_directory = "/var/lib/mortar-${name}"|' /etc/mortar/agent.toml >/etc/mortar/${name}.toml
         /usr/lib/mortar/bin/node /usr/lib/mortar/agent.mjs join ${body.token} --config /etc/mortar/${name}.toml
         systemd-run --quiet --unit=mortar-${name} --uid=mortar --property=Restart=always --property=RestartSec=1 \\
           --property=StateDirectory=mortar-${name}/agent \\
           /usr/lib/mortar/bin/node /usr/lib/mortar/agent.mjs --config /etc/mortar/${name}.toml`,
      );
      names.push(name);
    }
  }
  return names;
}
