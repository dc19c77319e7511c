// Reads /etc/mortar/agent.toml. Both processes of a server validate the whole file, so they accept or reject the same configuration.
import { hostname } from 'node:os';
import {
  type AgentConfig,
  AgentConfigFile,
  findAgentProblems,
  resolveAgentConfig,
} from '../protocol/agent-config.ts';
import { readConfigFile } from './config-file.ts';

/** Reads the configuration at `path` for the process `name`. Throws MortarError('bad-config') with the line and key of the error. */
export async function readAgentConfig(
  path: string,
  hostName = hostname(),
  name = 'mortar-agent',
): Promise<AgentConfig> {
  const file = await readConfigFile(path, AgentConfigFile, {
    name,
    findProblems: (written) => findAgentProblems(resolveAgentConfig(written, hostName)),
  });
  return resolveAgentConfig(file, hostName);
}
