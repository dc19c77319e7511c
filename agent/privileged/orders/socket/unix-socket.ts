// The unix socket as an edge. The path is taken over from a killed process first, and opened when everything behind it is ready.
import { readFile } from 'node:fs/promises';
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { Log } from '../../../../shared/runtime/log.ts';
import { removeStaleSocket } from '../../../../shared/runtime/remove-stale-socket.ts';
import type { Answers } from './answer-request.ts';
import { serveSocket } from './server.ts';

/** Receives requests. */
export interface Entrance {
  /** Checks that no other process listens there. Throws MortarError('conflict') if one does. */
  clear(): Promise<void>;
  /** Answers requests until the returned function is called. Throws MortarError. */
  serve(answers: Answers): Promise<() => Promise<void>>;
}

/** Creates the socket at `path` for root and the members of `group`. */
export function createUnixSocket(edges: { path: string; group: string; log: Log }): Entrance {
  const { path, group, log } = edges;
  return {
    clear: () => removeStaleSocket(path),
    serve: async (answers) => serveSocket({ path, groupId: await findGroup(group), log, answers }),
  };
}

/**
 * Returns the ID of the group `name`, for which Node has no function. The group of a local daemon is always local. Throws MortarError('bad-config') if it does not
 * exist.
 */
export async function findGroup(name: string, path = '/etc/group'): Promise<number> {
  for (const line of (await readFile(path, 'utf8')).split('\n')) {
    const [group, , id] = line.split(':');
    if (group === name && id && /^[0-9]+$/.test(id)) return Number(id);
  }
  throw new MortarError(
    'bad-config',
    `there is no group ${name} in ${path}; installing the package creates it`,
  );
}
