// The configuration of one server at one generation, which is pushed to its agent. An agent applies the parts that it supports and reports
// a state for each, so the coordinator knows which ones are unsupported.
import { type Static, Type } from 'typebox';
import { canonicalJson } from '../../lib/canonical-json.ts';
import { sha256Hex } from '../../lib/hash.ts';
import { driftPolicies } from '../declared/declared-cluster.ts';
import { MountOptions, MountPoint, mostMountsOnOne } from '../declared/declared-mounts.ts';
import { NetworkText, ServerName, VolumeName } from '../names.ts';
import { mostSlots, OfferedSlot } from '../report/offered-slot.ts';
import { Nullable, OneOf } from '../schema.ts';
import { NfsContent } from './nfs-content.ts';
import { RetiredServers } from './retired-server.ts';
import { S3Content } from './s3-content.ts';

/** A client that cannot reach any of nine servers has a general network problem. */
export const mostVolfileServers = 9;

/** One line of a hosts file. The canonical name is first, because reverse lookups return it. */
export const HostsEntry = Type.Object({
  address: Type.String({ maxLength: 45, pattern: '^[0-9a-f.:]+$' }),
  names: Type.Array(ServerName, { minItems: 1, maxItems: 32 }),
});
export type HostsEntry = Static<typeof HostsEntry>;

/** The maximum number of hosts and networks. */
const mostAllowed = 4_000;
/** The clients of all shares. The size of a bundle is a lower limit. */
const mostNfsClients = 16_000;

/** The content of Mortar’s own nftables table. */
export const FirewallContent = Type.Object({
  /** Addresses and networks with access to the ports, in canonical notation, sorted. */
  allow: Type.Array(NetworkText, { maxItems: mostAllowed }),
  /** Whether the ports of glusterd and of bricks are closed to all others. The server determines these ports itself. */
  gluster: Type.Boolean(),
  /** The port of NATS if it runs on this host. */
  natsPort: Nullable(Type.Integer({ minimum: 1, maximum: 65_535 })),
  /** On NFS gateways: the addresses and networks with access to NFS, sorted. All others are blocked. */
  nfs: Type.Optional(Type.Array(NetworkText, { maxItems: mostNfsClients })),
  /** The same for the port of the S3 gateway. */
  s3: Type.Optional(
    Type.Object({
      port: Type.Integer({ minimum: 1, maximum: 65_535 }),
      allow: Type.Array(NetworkText, { maxItems: mostNfsClients }),
    }),
  ),
});
export type FirewallContent = Static<typeof FirewallContent>;

/** A volume to mount on this host. */
export const BundleMount = Type.Object({
  volume: VolumeName,
  at: MountPoint,
  /** The servers for the volfile. The others are used if the first one does not respond. */
  servers: Type.Array(ServerName, { maxItems: mostVolfileServers }),
  options: MountOptions,
  /** Set if the names of the servers stand for IPv6 addresses. */
  isIpv6: Type.Optional(Type.Boolean()),
  /** Why the volume is not mounted yet, as a part of a sentence. An existing mount stays. Null if it can be mounted. */
  waits: Nullable(Type.String({ maxLength: 256 })),
});
export type BundleMount = Static<typeof BundleMount>;

/** Apart from the names, each part is optional. If a part is missing, Mortar removes what it created for it. */
export const BundleContent = Type.Object({
  /** How manual changes are handled. */
  drift: OneOf(driftPolicies),
  /** Mortar’s block of /etc/hosts, in this order. Without entries, there is no block. */
  hosts: Type.Array(HostsEntry, { maxItems: 4_000 }),
  firewall: Type.Optional(FirewallContent),
  /** Slots for bricks in addition to those in the server's own file. They are permissions, so nothing is written for them. */
  slots: Type.Optional(Type.Array(OfferedSlot, { maxItems: mostSlots })),
  mounts: Type.Optional(Type.Array(BundleMount, { maxItems: mostMountsOnOne })),
  /** The exports of an NFS gateway. */
  nfs: Type.Optional(NfsContent),
  /** The shares of the S3 gateway. */
  s3: Type.Optional(S3Content),
  /** The servers to refuse. A host that is one of them stops GlusterFS. */
  retired: Type.Optional(RetiredServers),
});
export type BundleContent = Static<typeof BundleContent>;

/** The limit keeps it an exact number. Each declaration uses one. */
export const Generation = Type.Integer({ minimum: 0, maximum: 1_000_000_000_000 });

export const Bundle = Type.Object({
  /** Distinguishes it from an order, which is signed with the same key. */
  kind: Type.Literal('bundle'),
  server: ServerName,
  epoch: Type.Integer({ minimum: 1, maximum: 1_000_000_000_000 }),
  /** Increases with each change of the content. Agents reject lower ones. */
  generation: Type.Integer({ minimum: 1, maximum: 1_000_000_000_000 }),
  content: BundleContent,
});
export type Bundle = Static<typeof Bundle>;

/** Returns a hash that identifies the content, including parts that this version does not support. */
export function hashOfContent(content: BundleContent): string {
  return sha256Hex(canonicalJson(content));
}
