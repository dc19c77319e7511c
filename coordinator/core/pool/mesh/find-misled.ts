// Finds names that resolve to the wrong machine on one server. Probes may be answered there, so nothing else reveals the error.
import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Witness } from './witness.ts';

export interface Misled {
  readonly observer: ServerName;
  readonly name: ServerName;
  readonly address: string;
  /** The address for the other servers, and for the server itself. */
  readonly expected: string;
  /** The server that has that address; null if unknown. */
  readonly leadsTo: ServerName | null;
}

/** Every observer that resolves a server's name to another address than the others do. */
export function findMisled(witnesses: readonly Witness[]): Misled[] {
  const groups = Map.groupBy(witnesses, ({ reading }) => reading.server);
  const byTarget = sortedByText(groups, ([name]) => name);
  const expected = new Map<ServerName, string>();
  for (const [name, about] of byTarget) {
    const address = agreedAddress(name, about);
    if (address !== null) expected.set(name, address);
  }
  // If two servers claim one address, the first by name counts.
  const owners = new Map([...expected].reverse().map(([name, address]) => [address, name]));
  return byTarget.flatMap(([, about]) =>
    about.flatMap(({ observer, reading: { server, address } }) => {
      const wanted = expected.get(server);
      if (wanted === undefined || address === null || address === wanted) return [];
      // A server with IPv4 and IPv6 addresses may be resolved to either.
      if (isLoopback(address) || isIpv6(address) !== isIpv6(wanted)) return [];
      return [{ observer, name: server, address, expected: wanted, leadsTo: owners.get(address) ?? null }];
    }),
  );
}

/** The most frequent answer; if several are equally frequent, the server's own. Null if there is neither. */
function agreedAddress(name: ServerName, about: readonly Witness[]): string | null {
  const votes = new Map<string, number>();
  let own: string | null = null;
  for (const { observer, reading } of about) {
    if (reading.address === null || isLoopback(reading.address)) continue;
    votes.set(reading.address, (votes.get(reading.address) ?? 0) + 1);
    if (observer === name) own = reading.address;
  }
  const most = Math.max(0, ...votes.values());
  const leading = [...votes].filter(([, count]) => count === most).map(([address]) => address);
  if (leading.length === 1) return leading[0] ?? null;
  return own !== null && leading.includes(own) ? own : null;
}

function isIpv6(address: string): boolean {
  return address.includes(':');
}

export function isLoopback(address: string): boolean {
  return address.startsWith('127.') || address === '::1';
}
