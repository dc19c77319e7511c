// Tries to reach a port of a server as Gluster would: it resolves the name and opens a TCP connection, which is closed at once. The result
// is returned, never thrown. A refused connection differs from a timeout: it is a response from the host.
import { connect } from 'node:net';
import { systemCodeOf } from '../../shared/lib/errors.ts';
import { isIpv6Address } from '../../shared/lib/ip-address.ts';
import type { ProbeResult } from '../../shared/model/mesh/view.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import { createOneAtATime } from '../../shared/runtime/one-at-a-time.ts';
import type { Resolver } from '../observe/names.ts';

export interface ProbeOutcome {
  readonly result: ProbeResult;
  /** The resolved address; null if the lookup failed. */
  readonly address: string | null;
}

/** Tries `port` of the server called `name`. */
export type TcpProbe = (name: string, port: number, timeoutMs: number) => Promise<ProbeOutcome>;

/** Opens a connection to `address` and returns the result within `timeoutMs`. */
export type TcpConnect = (address: string, port: number, timeoutMs: number) => Promise<ProbeResult>;

/** A lookup uses a thread of the pool that disk reads need as well. */
const mostLookups = 4;
/** A slower resolver also makes Gluster's own connections slow. */
const lookupLimitMs = 1_000;

/** For a name with addresses of both families, GlusterFS uses IPv4 unless it is set up for IPv6. */
export function createTcpProbe(
  resolver: Resolver,
  connectTo: TcpConnect,
  clock: Clock,
  prefersIpv6: () => boolean = () => false,
): TcpProbe {
  const lookups = createOneAtATime(clock, mostLookups);
  /** Probes of two ports of one server share a lookup. */
  const underWay = new Map<string, Promise<string | null>>();
  /** Lookups within their time limit. */
  const running = new Set<Promise<unknown>>();
  /** These and the lookups that hang. */
  let unfinished = 0;

  async function resolve(name: string): Promise<string[]> {
    unfinished += 1;
    try {
      return await resolver.lookup(name);
    } finally {
      unfinished -= 1;
    }
  }

  async function lookUp(name: string): Promise<string | null> {
    // A refused lookup would count as a failure of its server, so it waits while a place may become free.
    while (unfinished >= mostLookups && running.size > 0) await Promise.race(running);
    const found: Promise<string | null> = lookups
      .run(`the resolver for ${name}`, lookupLimitMs, () => resolve(name))
      // A failed lookup is a result of the probe, not an error.
      .then(
        (addresses) => chooseAddress(addresses, prefersIpv6()),
        () => null,
      )
      .finally(() => running.delete(found));
    running.add(found);
    return found;
  }

  function addressOf(name: string): Promise<string | null> {
    const known = underWay.get(name);
    if (known !== undefined) return known;
    const found = lookUp(name).finally(() => underWay.delete(name));
    underWay.set(name, found);
    return found;
  }

  return async (name, port, timeoutMs) => {
    const address = await addressOf(name);
    if (address === null) return { result: 'no-name', address };
    return { result: await connectTo(address, port, timeoutMs), address };
  };
}

/** Always the same address, because the resolver may change their order. */
function chooseAddress(addresses: readonly string[], prefersIpv6: boolean): string | null {
  const sorted = addresses.toSorted();
  return sorted.find((address) => isIpv6Address(address) === prefersIpv6) ?? sorted[0] ?? null;
}

/** Results by error code. A firewall on this host causes EPERM or EACCES. */
const resultByCode: Readonly<Record<string, ProbeResult>> = {
  ECONNREFUSED: 'refused',
  ECONNRESET: 'refused',
  ETIMEDOUT: 'timeout',
  EHOSTUNREACH: 'no-route',
  ENETUNREACH: 'no-route',
  EHOSTDOWN: 'no-route',
  EPERM: 'no-route',
  EACCES: 'no-route',
};

/** Opens a real connection. It sends no data and ends with a reset, because after a FIN each brick logs a read error. */
export const connectByTcp: TcpConnect = (address, port, timeoutMs) =>
  new Promise((resolve) => {
    const socket = connect({ host: address, port });
    const end = (result: ProbeResult): void => {
      clearTimeout(timer);
      if (result === 'open') socket.resetAndDestroy();
      else socket.destroy();
      resolve(result);
    };
    // After a pause of this process, timers run before socket events. The delay lets a pending socket event win.
    const timer = setTimeout(() => setImmediate(() => end('timeout')), timeoutMs);
    socket.once('connect', () => end('open'));
    socket.on('error', (error) => end(resultByCode[systemCodeOf(error) ?? ''] ?? 'failed'));
  });
