// The real agent, without a privileged process, joined to a coordinator of a test. It ends with the test.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { accessOf, identityPathOf, readIdentity } from '../../../agent/link/identity.ts';
import { joinCluster } from '../../../agent/link/join.ts';
import { describeError } from '../../../shared/lib/errors.ts';
import { askBus } from '../../../shared/runtime/ask-bus.ts';
import type { BusAccess } from '../../../shared/runtime/bus-access.ts';
import { readAgentConfig } from '../../../shared/runtime/read-agent-config.ts';
import { runScript } from '../runtime/run-script.ts';
import { mortar } from './bundled-group.ts';
import type { GroupHost } from './coordinator-group.ts';

export async function joinAgent(host: GroupHost, name: string) {
  const directory = join(dirname(host.stateDirectory), `agent-${name}`);
  const path = join(directory, 'agent.toml');
  mkdirSync(directory);
  const settings = {
    ...{ name, state_directory: directory, socket: join(directory, 'none.sock') },
    coordinator_public_key: join(directory, 'coordinator.pub'),
  };
  writeFileSync(
    path,
    Object.entries(settings)
      .map(([key, value]) => `${key} = "${value}"\n`)
      .join(''),
  );
  const config = await readAgentConfig(path);
  await joinCluster(
    config,
    await host.until('a token', () => mortar(host, 'join-token', 'create', '--server', name)),
  );
  return {
    config,
    /** With its present credential. */
    access: async () => accessOf(await readIdentity(identityPathOf(config)), config),
    start() {
      const agent = runScript(
        `process.argv.push('--config', ${JSON.stringify(path)}); await import('./agent/main.ts');`,
      );
      onTestFinished(async () => void (agent.child.kill('SIGKILL') && (await agent.ended)));
      return agent;
    },
    isOnlineAt: (at: GroupHost) =>
      at.until(`${name} to be online`, async () => (await at.get(`/v1/servers/${name}`)).isFresh),
  };
}

/** Whether the bus refuses the login itself, and not only the question that follows. */
export async function isRefused(access: BusAccess): Promise<boolean> {
  return /Authorization Violation/i.test(await askBus(access, 'any', '').catch(describeError));
}
