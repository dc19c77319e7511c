// The hosts and addresses that GlusterFS uses, as this server sees them. PURE.
import { isLoopbackAddress } from '../../shared/lib/ip-address.ts';
import { nearestAddress } from '../../shared/lib/ip-network.ts';
import type { BrickRange } from '../../shared/model/mesh/port-check.ts';
import type { Sections } from '../../shared/model/report/report.ts';
import { seen } from '../../shared/model/report/section.ts';

/** Returns the host of this server's first brick; null without bricks. */
export function ownBrickHost(sections: Sections): string | null {
  const gluster = seen(sections.gluster);
  return (
    gluster?.volumes.flatMap(({ bricks }) => bricks).find(({ peer }) => peer === gluster.uuid)?.host ?? null
  );
}

/** Undefined unless glusterd runs here. */
export function brickRangeIn({ ports }: Sections): BrickRange | undefined {
  return seen(ports)?.find(({ brickRange }) => brickRange)?.brickRange;
}

/** Returns the addresses of this server and of the other known hosts, without those in networks that GlusterFS does not use. */
export function storageAddresses(sections: Sections): { own: string[]; peers: string[] } {
  const gluster = seen(sections.gluster);
  const used = new Set([
    ...(gluster?.peers ?? []).map(({ hostNames }) => hostNames[0]),
    ...(gluster?.volumes ?? []).flatMap(({ bricks }) => bricks.map(({ host }) => host)),
  ]);
  const resolved = (seen(sections.names) ?? []).flatMap(({ name, isLocal, addresses }) =>
    addresses.filter((address) => !isLoopbackAddress(address)).map((address) => ({ name, isLocal, address })),
  );
  const named = resolved.filter(({ isLocal }) => isLocal).map(({ address }) => address);
  const local = [...new Set([...named, ...(seen(sections.addresses) ?? [])])];
  const routes = resolved.map((each) => ({ ...each, source: nearestAddress(local, each.address) }));
  const inUse = routes.filter(({ name }) => used.has(name));
  const own = new Set((inUse.length > 0 ? inUse : routes).flatMap(({ source }) => source ?? []));
  const peers = routes.filter(({ isLocal, source }) => !isLocal && own.has(source ?? ''));
  return { own: [...own], peers: [...new Set(peers.map(({ address }) => address))] };
}
