// Removes the socket of a killed process. This must happen before anything else is opened, because two processes with the same state
// directory would write conflicting journals.
import { once } from 'node:events';
import { lstat, unlink } from 'node:fs/promises';
import { connect } from 'node:net';
import { MortarError } from '../lib/errors.ts';
import { unlessMissing } from './files.ts';

/**
 * Removes the socket at `path` if it is left over from a killed process. Throws MortarError('conflict') if a process responds on it, or if
 * it is not a socket.
 */
export async function removeStaleSocket(path: string): Promise<void> {
  const found = await unlessMissing(lstat(path));
  if (!found) return;
  if (!found.isSocket()) throw new MortarError('conflict', `${path} is there and is not a socket`);
  const socket = connect(path);
  const answer = await once(socket, 'connect').catch(() => null);
  socket.destroy();
  if (answer !== null) throw new MortarError('conflict', `another process listens on ${path}`);
  await unlink(path);
}
