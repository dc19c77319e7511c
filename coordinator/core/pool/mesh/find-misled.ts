// Finds names that resolve to the wrong machine on one server. Probes may be answered there, so nothing else reveals the error.
import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import { isIpv6Address } from '../../../../shared/lib/ip-address.ts';
import type { HostName, ServerName } from '../../../../shared/model/names.ts';
import { probedHost } from '../../cluster/seen-view.ts';
import type { Witness } from './witness.ts';

export interface Misled {
  readonly observer: ServerName;
  readonly name: ServerName;
  /** The name of that server that was probed. */
  readonly host: HostName;
  readonly address: string;
  /** The address for the other servers, and for the server itself. */
  readonly expected: string;
  /** The server that has that address; null if unknown. */
  readonly leadsTo: ServerName | null;
}

/** Every observer that resolves a server's name to another address than the others do. */
export function findMisled(witnesses: readonly Witness[]): Misled[] {
  const groups = Map.groupBy(witnesses, ({ reading }) => probedHost(reading));
  const byHost = sortedByText(groups, ([host]) => host);
  const expected = new Map<HostName, string>();
  const owners = new Map<string, ServerName | undefined>();
  for (const [host, about] of byHost) {
    const address = agreedAddress(about);
    if (address === null) continue;
    expected.set(host, address);
    // If two servers claim one address, the first by name counts.
    if (!owners.has(address)) owners.set(address, about[0]?.reading.server);
  }
  return byHost.flatMap(([host, about]) =>
    about.flatMap(({ observer, reading: { server, address } }) => {
      const wanted = expected.get(host);
      if (wanted === undefined || address === null || address === wanted) return [];
      // A server with IPv4 and IPv6 addresses may be resolved to either.
      if (isLoopback(address) || isIpv6Address(address) !== isIpv6Address(wanted)) return [];
      return [
        { observer, name: server, host, address, expected: wanted, leadsTo: owners.get(address) ?? null },
      ];
    }),
  );
}

/** The most frequent answer; if several are equally frequent, the server's own. Null if there is neither. */
function agreedAddress(about: readonly Witness[]): string | null {
  const votes = new Map<string, number>();
  let own: string | null = null;
  for (const { observer, reading } of about) {
    if (reading.address === null || isLoopback(reading.address)) continue;
    votes.set(reading.address, (votes.get(reading.address) ?? 0) + 1);
    if (observer === reading.server) own = reading.address;
  }
  const most = Math.max(0, ...votes.values());
  const leading = [...votes].filter(([, count]) => count === most).map(([address]) => address);
  if (leading.length === 1) return leading[0] ?? null;
  return own !== null && leading.includes(own) ? own : null;
}

export function isLoopback(address: string): boolean {
  return address.startsWith('127.') || address === '::1';
}
