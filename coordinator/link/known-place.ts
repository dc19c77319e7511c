// The address and ports at which servers reach the coordinator. They are stored with the keys: a backup restored on another host keeps the
// ports, and the address if the host has it. The configuration takes precedence.

import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { type Static, Type } from 'typebox';
import { isIpv4Address, normalizeAddress, whyUnreachable } from '../../shared/lib/ip-address.ts';
import { Compile } from '../../shared/model/compile.ts';
import { CoordinatorAddress, defaultJoinPort } from '../../shared/protocol/joining.ts';
import { parseIfValid } from '../../shared/protocol/valid-json.ts';
import type { CoordinatorConfig } from '../config.ts';
import type { Store } from '../store/open-store.ts';

/** Not the usual port 4222 of NATS: Debian's package starts an unprotected service there. */
const defaultNatsPort = 7482;

/** `isMoved`: the coordinator has moved before, so agents may need its new address. */
const KeptPlace = Type.Object({ ...CoordinatorAddress.properties, isMoved: Type.Optional(Type.Boolean()) });
type KeptPlace = Static<typeof KeptPlace>;

const validPlace = Compile(KeptPlace);

/** Returns null if no place is stored, or only one that this version cannot read: it is then determined again. */
function keptPlace({ knownSecret }: Pick<Store, 'knownSecret'>): KeptPlace | null {
  return parseIfValid(validPlace, knownSecret('place') ?? '');
}

/** Returns the place from `config`, completed from `store`, and stores it. */
export function knownPlace(
  { nats, join }: Pick<CoordinatorConfig, 'nats' | 'join'>,
  store: Pick<Store, 'knownSecret' | 'keepSecret'>,
): KeptPlace {
  const kept = keptPlace(store);
  const own = ownAddresses();
  const wanted = join.address ?? (nats.host === '0.0.0.0' || nats.host === '::' ? undefined : nats.host);
  const isHere = kept !== null && (isIP(kept.host) === 0 || own.includes(kept.host));
  const place: KeptPlace = {
    ...kept,
    host: wanted ?? (isHere ? kept.host : (own[0] ?? '127.0.0.1')),
    joinPort: join.port ?? kept?.joinPort ?? defaultJoinPort,
    natsPort: nats.port ?? kept?.natsPort ?? defaultNatsPort,
  };
  // Keep an address that this host does not have yet: servers use it, and the host may get it later.
  store.keepSecret('place', JSON.stringify({ ...place, host: wanted ?? kept?.host ?? place.host }));
  return place;
}

/**
 * Returns the host on which the port for joining listens; undefined for both families. nats-server takes 0.0.0.0 for both and Node does
 * not, which is only enough if servers use an IPv4 address.
 */
export function listeningHost(
  configured: string,
  { host }: Pick<CoordinatorAddress, 'host'>,
): string | undefined {
  return configured === '0.0.0.0' && !isIpv4Address(host) ? undefined : configured;
}

/** Returns the address at which servers look for the coordinator, if this host does not have it. */
export function missingAddress(store: Pick<Store, 'knownSecret'>): string | null {
  const host = keptPlace(store)?.host ?? null;
  return host === null || isIP(host) === 0 || isOwnAddress(host) ? null : host;
}

/** Whether other hosts can reach this host at `address`, in any notation. */
export function isOwnAddress(address: string): boolean {
  return ownAddresses().includes(normalizeAddress(address) ?? address);
}

/** Addresses at which other hosts can reach this host, IPv4 first. */
function ownAddresses(): string[] {
  const all = Object.values(networkInterfaces()).flatMap((each) => each ?? []);
  const others = all.filter(({ internal, address }) => !internal && whyUnreachable(address) === null);
  return others.sort((a, b) => a.family.localeCompare(b.family)).map(({ address }) => address);
}
