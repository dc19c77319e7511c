// The parts of /etc/mortar/agent.toml that the privileged process needs.
import { lstat, realpath } from 'node:fs/promises';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { OfferedSlot } from '../../../shared/model/report/offered-slot.ts';
import type { AgentConfig } from '../../../shared/protocol/agent-config.ts';
import { readAgentConfig } from '../../../shared/runtime/read-agent-config.ts';

export interface PrivilegedConfig extends Pick<AgentConfig, 'brickWalk' | 'logLevel'> {
  server: ServerName;
  publicKeyPath: string;
  socket: string;
  /** Only this process may write here; otherwise the stored epoch could be deleted. */
  stateDirectory: string;
  /** The slots offered for bricks; disks among them may be formatted. */
  slots: OfferedSlot[];
}

/** Reads the configuration at `path`. Throws MortarError('bad-config') with the line and key of the error. */
export async function readPrivilegedConfig(path: string, hostName = hostname()): Promise<PrivilegedConfig> {
  const config = await readAgentConfig(path, hostName, 'mortar-privileged');
  const hasDisks = config.slots.some(({ disk }) => disk !== undefined);
  const whoElse = hasDisks ? await whoElseMayWrite(path) : null;
  if (whoElse !== null) {
    throw new MortarError('bad-config', `${path} declares disks that may be formatted, but ${whoElse}`);
  }
  return {
    server: config.name,
    publicKeyPath: config.coordinatorPublicKey,
    socket: config.socket,
    stateDirectory: join(config.stateDirectory, 'privileged'),
    slots: config.slots,
    brickWalk: config.brickWalk,
    logLevel: config.logLevel,
  };
}

/** Returns who besides root could change the file at `path`, in half a sentence; null if no other user can. */
async function whoElseMayWrite(path: string): Promise<string | null> {
  const file = await realpath(path);
  for (let at = file; ; at = dirname(at)) {
    const { uid, mode } = await lstat(at);
    if (uid !== 0 && uid !== process.getuid?.()) return `${at} belongs to the user ${uid} and not to root`;
    const isSticky = at !== file && (mode & 0o1000) !== 0;
    if ((mode & 0o022) !== 0 && !isSticky) return `${at} can be written by others than root`;
    if (at === '/') return null;
  }
}
