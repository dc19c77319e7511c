// Runs the quick start of the README on servers that have the packages in /opt/dist.
import { planLimitMs } from '../../mortar.ts';
import type { Server } from '../servers/server.ts';
import { readQuickStart } from './read-guide.ts';

/** Returns the output of the last step. `servers` are gluster1 to gluster3. */
export async function runQuickStart(servers: readonly Server[]): Promise<string> {
  let token = '';
  let output = '';
  for (const { on, commands } of readQuickStart()) {
    const script = commands[0]!.script
      .replace('TOKEN', token)
      .replaceAll(/10\.0\.0\.1(\d)/g, (_, number) => servers[Number(number) - 1]!.address);
    const chosen = servers.filter(({ name }) => on === 'each server' || on === name);
    output = (await Promise.all(chosen.map((server) => server.sh(script, { timeoutMs: planLimitMs })))).join(
      '',
    );
    token = /^mortar-agent join (\S+)/m.exec(output)?.[1] ?? token;
  }
  return output;
}
