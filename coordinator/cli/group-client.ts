// A client for several addresses. It asks all of them at once whether they are ready, so a dead one costs no time. A failed read
// is repeated once; a change only after the answer that nothing was changed, because the group has no leader.
import { setTimeout as delay } from 'node:timers/promises';
import { errorCodeOf, MortarError } from '../../shared/lib/errors.ts';
import { type Client, type Credentials, createClient, type SingleClient } from './client.ts';

/** Longer than a follower waits for a hanging leader. */
const probeMs = 10_000;
/** After the first answer from a coordinator that is not ready, the others have this long. */
const othersMs = 1_000;

/** Configured addresses are preferred, as they may be the way through a proxy. */
const headStartMs = 500;
/** Twice as long as a slow takeover. */
const takeoverMs = 30_000;
const retryMs = 1_000;

interface GroupSettings extends Credentials {
  /** Further addresses, which the coordinators have named. */
  readonly learned?: readonly string[];
}

/** Returns a client for one address or several. Throws as `createClient` does. */
export function connectTo(addresses: readonly string[], settings: GroupSettings): Client {
  const [only, ...others] = [...addresses, ...(settings.learned ?? [])];
  return only !== undefined && others.length === 0
    ? createClient(only, settings)
    : createGroupClient(addresses, settings);
}

/** Throws as `createClient` does. */
export function createGroupClient(
  addresses: readonly string[],
  settings: GroupSettings,
  limitMs?: number,
): Client {
  const clients = [...addresses, ...(settings.learned ?? [])].map((address) =>
    createClient(address, settings, limitMs),
  );
  let chosen: Promise<Client> | null = null;

  async function use<T>(act: (client: Client) => Promise<T>, repeats: number): Promise<T> {
    chosen ??= choose(clients, addresses.length, Math.min(probeMs, limitMs ?? probeMs));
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

  async function change<T>(act: (client: Client) => Promise<T>): Promise<T> {
    const endsAt = performance.now() + Math.min(takeoverMs, limitMs ?? takeoverMs) - 2 * retryMs;
    for (;;) {
      try {
        return await use(act, 0);
      } catch (error) {
        if (errorCodeOf(error) !== 'no-leader' || performance.now() > endsAt) throw error;
      }
      settings.warnOfNoLeader?.(`no coordinator leads; waiting up to ${takeoverMs / 1000}s for a takeover`);
      await delay(retryMs);
    }
  }

  return {
    get: (...wanted) => use((client) => client.get(...wanted), 1),
    list: (...wanted) => use((client) => client.list(...wanted), 1),
    send: (...wanted) => change((client) => client.send(...wanted)),
    listen: (...wanted) => use((client) => client.listen(...wanted), 0),
    within: (ms) => createGroupClient(addresses, settings, ms),
  };
}

/** Returns the first that is ready, else one that answers. The first `preferred` ones are asked earlier. */
async function choose(clients: readonly SingleClient[], preferred: number, limitMs: number): Promise<Client> {
  const ended = new AbortController();
  try {
    return await Promise.any(
      clients.map(async (client, index) => {
        const { signal } = ended;
        if (index >= preferred) await delay(headStartMs, undefined, { signal });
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
