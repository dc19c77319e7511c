// Finds machines whose declared address is not among the interfaces that they report: a typing error, two machines that were mixed up, or
// an address that was removed. All other machines would use the wrong address.

import { normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { keepLast, memoizeLast } from '../../../shared/lib/memoize.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { collectReported, type ReportedServer } from '../cluster/collect-reported.ts';
import { listed } from '../cluster/wording.ts';

export interface UndeclaredAddress {
  readonly machine: ServerName;
  readonly address: string;
  /** A JSON pointer into the declaration. */
  readonly pointer: string;
  readonly sentence: string;
}

/** The wrong addresses of `declared`. Machines that are offline or do not report addresses are skipped. */
export function undeclaredAddresses(
  declared: DeclaredCluster,
  { servers }: Cluster,
): readonly UndeclaredAddress[] {
  return compare(declared, namesWithAddresses(servers), addressesAmong(servers));
}

const addressesAmong = collectReported(addressesOf);
const namesWithAddresses = collectReported((server: ReportedServer) => addressesOf(server) && server.name);

/** `reported` has the addresses for each of the `names`. */
const compare = memoizeLast(
  (
    declared: DeclaredCluster,
    names: readonly ServerName[],
    reported: readonly (readonly string[])[],
  ): readonly UndeclaredAddress[] => {
    const byName = new Map(names.map((name, at) => [name, reported[at]]));
    const owners = keepLast(() => ownersByAddress(names, reported));
    return (['servers', 'clients'] as const).flatMap((list) =>
      declared[list].flatMap(({ name, address }, index): UndeclaredAddress[] => {
        const own = byName.get(name);
        if (own === undefined || hasAddress(own, address)) return [];
        const owner = owners().get(normalizeAddress(address));
        // A client may be behind a router and use its address; glusterd needs an address of its own.
        if (list === 'clients' && owner === undefined) return [];
        const whose = owner === undefined ? '' : `, which is that of ${owner}`;
        const sentence = `${name} does not have the address ${address}${whose}; it has ${listed(own, 8) || 'none'}`;
        return [{ machine: name, address, pointer: `/${list}/${index}/address`, sentence }];
      }),
    );
  },
);

function addressesOf({ isFresh, report }: ReportedServer): readonly string[] | null {
  return isFresh ? seen(report.sections.addresses) : null;
}

/** The first machine with each address. */
function ownersByAddress(
  names: readonly ServerName[],
  reported: readonly (readonly string[])[],
): ReadonlyMap<string | null, ServerName> {
  const pairs = names.flatMap((name, at) =>
    (reported[at] ?? []).map((address) => [normalizeAddress(address), name] as const),
  );
  return new Map(pairs.reverse());
}

function hasAddress(own: readonly string[], address: string): boolean {
  const wanted = normalizeAddress(address);
  return own.some((each) => normalizeAddress(each) === wanted);
}
