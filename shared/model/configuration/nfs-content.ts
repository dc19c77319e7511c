// The NFS exports of a gateway, as a part of its configuration.
import { type Static, Type } from 'typebox';
import { FloatingAddress, mostGateways } from '../declared/declared-gateways.ts';
import { NetworkText, VolumeName } from '../names.ts';
import { Nullable } from '../schema.ts';
import { mostShareClients, mostShares, ShareName } from '../share/share.ts';

const Ipv4 = Type.String({ maxLength: 15, pattern: '^[0-9.]+$' });

export const NfsExport = Type.Object({
  /** A part of the file handles of clients, so it is the same on all gateways and does not change. */
  id: Type.Integer({ minimum: 1, maximum: 65_535 }),
  share: ShareName,
  volume: VolumeName,
  /** The directory in the volume, if it is not that of the share. */
  directory: Type.Optional(Type.String({ maxLength: 128, pattern: '^/shares/[a-z0-9-]+/files$' })),
  /** Addresses and networks with access, in canonical notation, sorted. */
  allow: Type.Array(NetworkText, { maxItems: mostShareClients }),
  /** Missing if root on a client is root in the share. */
  rootSquash: Type.Optional(Type.Literal(true)),
  /** Why the volume cannot be exported yet, as a part of a sentence. An existing export stays. Null if it can. */
  waits: Nullable(Type.String({ maxLength: 512 })),
});
export type NfsExport = Static<typeof NfsExport>;

/** The address that moves between the gateways, and what a gateway needs to know about the others. */
export const FloatingContent = Type.Object({
  address: FloatingAddress,
  /** This gateway’s own address, and those of the others. */
  own: Ipv4,
  peers: Type.Array(Ipv4, { minItems: 1, maxItems: mostGateways - 1 }),
  /** The highest one gets the address if no gateway has it. */
  priority: Type.Integer({ minimum: 1, maximum: 254 }),
});
export type FloatingContent = Static<typeof FloatingContent>;

export const NfsContent = Type.Object({
  exports: Type.Array(NfsExport, { maxItems: mostShares }),
  floating: Nullable(FloatingContent),
});
export type NfsContent = Static<typeof NfsContent>;
