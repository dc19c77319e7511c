// Opens the port and the unix socket of the API. Errors name the setting that the operator can change.
import { chmod, mkdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import { describeError, MortarError, systemCodeOf } from '../../shared/lib/errors.ts';
import { hostInUrl } from '../../shared/lib/ip-address.ts';
import { removeStaleSocket } from '../../shared/runtime/remove-stale-socket.ts';
import type { Api } from './typed-instance.ts';

const reasons: Record<string, string> = {
  EADDRINUSE: 'another program uses this port',
  EADDRNOTAVAIL: 'this host does not have that address',
  EACCES: 'this user may not open ports below 1024',
  ENOTFOUND: 'unknown host name',
};

/** Resolves when `api` listens on `host` and `port`. Throws MortarError('conflict') if the port cannot be opened. */
export async function listen(
  api: Api,
  { host, port }: { host: string; port: number },
  advice = 'change host or port under [http] in coordinator.toml',
): Promise<void> {
  try {
    await api.listen({ host, port });
  } catch (error) {
    const reason = reasons[systemCodeOf(error) ?? ''];
    if (reason === undefined) throw error;
    throw new MortarError(
      'conflict',
      `the API cannot listen on ${hostInUrl(host)}:${port}: ${reason}; ${advice}`,
      { cause: error },
    );
  }
}

/**
 * Resolves when `api` listens on the unix socket at `path`, for the user and the group of this process. Throws MortarError('conflict') if
 * the socket cannot be created.
 */
export async function listenOnSocket(api: Api, path: string): Promise<void> {
  try {
    await mkdir(dirname(path), { recursive: true });
    await removeStaleSocket(path);
    await api.listen({ path });
    // Until now only the owner can connect, because that requires write permission.
    await chmod(path, 0o660);
  } catch (error) {
    throw new MortarError(
      'conflict',
      `the API cannot listen on ${path}: ${describeError(error)}; change socket under [http] in coordinator.toml`,
      { cause: error },
    );
  }
}
