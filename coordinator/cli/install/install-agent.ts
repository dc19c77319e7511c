// Brings one host to an agent of this version that reports. It looks first and does only what is missing, so it can be repeated.
import { setTimeout as delay } from 'node:timers/promises';
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import { version } from '../../../shared/lib/version.ts';
import type { Client } from '../client.ts';
import { installScript, joinScript, parseJoined, parseProbe, probeScript } from './host-scripts.ts';
import { runOnHost } from './run-on-host.ts';

const reportSeconds = 60;
const lookEveryMs = 500;
/** Enough to start glusterd, and to log in with a password. */
const tokenSeconds = 600;
const seeDoctor = 'for the cause, run there: mortar-agent doctor';

/** Returns what was done. `destination` is null for this host. `archive` is only called if the host needs packages. Throws MortarError. */
export async function installAgent(
  client: Client,
  destination: string | null,
  archive: () => Promise<Buffer>,
): Promise<string> {
  const found = parseProbe(await runOnHost(destination, probeScript).catch(adviseLogin));
  // It may belong to another coordinator, or an operator has taken its access away.
  if (found.name !== null && (await serverNamed(client, found.name)) === undefined)
    throw new MortarError(
      'conflict',
      `it has joined before, but this coordinator does not know ${found.name}; ${seeDoctor}\nTo join it again, run mortar join-token create here, and mortar-agent join - there`,
    );
  const done: string[] = [];
  if (found.version !== version) {
    await runOnHost(destination, installScript, await archive());
    done.push(found.version === null ? 'installed' : `upgraded from ${found.version}`);
  }
  const name = found.name ?? (await join(client, destination));
  if (found.name === null) done.push(`joined as ${name}`);
  await awaitReport(client, name);
  return done.join(', ') || 'up to date';
}

function adviseLogin(error: unknown): never {
  const advice =
    'Without ssh as root, or as a user with sudo and no password for it: mortar server install --print';
  throw new MortarError('command-failed', `${describeError(error)}\n${advice}`);
}

async function serverNamed(client: Client, name: string) {
  return (await client.list('/v1/servers')).find((server) => server.name === name);
}

/** Each host gets a token of its own, which admits only a new name. */
async function join(client: Client, destination: string | null): Promise<string> {
  const { id, token } = await client.send('POST', '/v1/join-tokens', { ttlSeconds: tokenSeconds, uses: 1 });
  try {
    const name = parseJoined(await runOnHost(destination, joinScript, `${token}\n`));
    if (name !== null) return name;
    throw new MortarError('bad-output', `it has not confirmed the join; ${seeDoctor}`);
  } catch (error) {
    // A token that was used is gone, and any other expires.
    await client.send('DELETE', `/v1/join-tokens/${id}`, {}).catch(() => null);
    throw error;
  }
}

async function awaitReport(client: Client, name: string): Promise<void> {
  const endsAt = performance.now() + reportSeconds * 1_000;
  while (performance.now() < endsAt) {
    const server = await serverNamed(client, name);
    if (server?.isFresh && server.agentVersion === version) return;
    await delay(lookEveryMs);
  }
  throw new MortarError(
    'command-timed-out',
    `its agent has not reported within ${reportSeconds}s; ${seeDoctor}`,
  );
}
