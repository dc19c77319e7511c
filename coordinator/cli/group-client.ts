// A client for a context with several addresses. It asks all of them at once whether they are ready, so a dead one costs no time. A failed read
// is repeated once; a change never is.
import { setTimeout as delay } from 'node:timers/promises';
import { errorCodeOf, MortarError } from '../../shared/lib/errors.ts';
import { type Client, type Credentials, createClient, type SingleClient } from './client.ts';

/** Longer than a follower waits for a hanging leader. */
const probeMs = 10_000;
/** After the first answer from a coordinator that is not ready, the others have this long. */
const othersMs = 1_000;

/** Throws as `createClient` does. */
export function createGroupClient(
  addresses: readonly string[],
  settings: Credentials,
  limitMs?: number,
): Client {
  const clients = addresses.map((address) => createClient(address, settings, limitMs));
  let chosen: Promise<Client> | null = null;

  async function use<T>(act: (client: Client) => Promise<T>, repeats: number): Promise<T> {
    chosen ??= choose(clients, Math.min(probeMs, limitMs ?? probeMs));
    let client: Client | undefined;
    try {
      client = await chosen;
      return await act(client);
    } catch (error) {
      chosen = null;
      if (client === undefined || repeats === 0 || errorCodeOf(error) !== 'command-failed') throw error;
      return use(act, repeats - 1);
    }
  }

  return {
    get: (...wanted) => use((client) => client.get(...wanted), 1),
    list: (...wanted) => use((client) => client.list(...wanted), 1),
    send: (...wanted) => use((client) => client.send(...wanted), 0),
    listen: (...wanted) => use((client) => client.listen(...wanted), 0),
    within: (ms) => createGroupClient(addresses, settings, ms),
  };
}

/** Returns the first that is ready, else one that answers. */
async function choose(clients: readonly SingleClient[], limitMs: number): Promise<Client> {
  const ended = new AbortController();
  try {
    return await Promise.any(
      clients.map(async (client) => {
        const { signal } = ended;
        if (!(await client.within(limitMs).isReady(signal))) await delay(othersMs, undefined, { signal });
        return client;
      }),
    );
  } catch (error) {
    const causes: Error[] = (error as AggregateError).errors;
    throw new MortarError('command-failed', causes.map(({ message }) => message).join('\n'), {
      cause: causes[0]?.cause,
    });
  } finally {
    ended.abort();
  }
}
