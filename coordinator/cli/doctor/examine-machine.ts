// Checks the Mortar services on this host: the coordinator here, and the agent by calling its own doctor, which has the same view as the
// agent.

import { existsSync } from 'node:fs';
import { ailing, badConfiguration, type Examined, examine } from '../../../shared/lib/diagnosis.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { jsonIn } from '../../../shared/lib/json-in.ts';
import { runCommand } from '../../../shared/runtime/run-command.ts';
import { checks } from './checks.ts';
import { lookAround } from './look-around.ts';

/** Allows for slow responses of a hanging disk. */
const agentLimitMs = 120_000;
const agentProgram = '/usr/sbin/mortar-agent';

/**
 * Returns all results for this host. `path` is the coordinator's configuration. Throws MortarError('not-installed') if neither a
 * coordinator nor an agent is installed.
 */
export async function examineMachine(path: string): Promise<Examined[]> {
  const [coordinator, agent] = await Promise.all([
    existsSync(path) ? examineCoordinator(path) : [],
    existsSync(agentProgram) ? examineAgent() : [],
  ]);
  const examined = [...coordinator, ...agent];
  if (examined.length > 0) return examined;
  const sentence = `neither a coordinator (${path}) nor an agent is installed on this host; run it on the host that you want to check`;
  throw new MortarError('not-installed', sentence);
}

function examineCoordinator(path: string): Promise<Examined[]> {
  return lookAround(path).then(
    (facts) => examine(facts, checks),
    (error) => badConfiguration(error, 'mortar-coordinator.toml'),
  );
}

async function examineAgent(): Promise<Examined[]> {
  const { stdout, stderr } = await runCommand({
    file: agentProgram,
    args: ['doctor', '--json'],
    timeoutMs: agentLimitMs,
    maxOutputBytes: 1024 * 1024,
  });
  const answer = jsonIn(stdout) as { checks: Examined[] } | undefined;
  // The agent's doctor writes its error to standard error.
  return answer?.checks ?? [{ check: 'agent', ...ailing('unknown', stderr.trim(), 'mortar-agent doctor') }];
}
