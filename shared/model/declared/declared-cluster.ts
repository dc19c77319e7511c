// The schema of cluster.toml: the hosts with their names and addresses, and everything declared for them. Mortar does not touch what is
// missing in it. The file and the API share this schema, so every key is one word.
import { type Static, Type } from 'typebox';
import { ServerName, Zone } from '../names.ts';
import { mostSlots } from '../report/offered-slot.ts';
import { Described, Nullable, OneOf, Strict } from '../schema.ts';
import { CutOff } from './cut-off.ts';
import { declaredSlots } from './declared-disks.ts';
import { DeclaredFirewall } from './declared-firewall.ts';
import { DeclaredNfs, DeclaredS3 } from './declared-gateways.ts';
import { DeclaredMount, mostMounts } from './declared-mounts.ts';
import { DeclaredShares } from './declared-shares.ts';
import { DeclaredVolumes, mostVolumes } from './declared-volumes.ts';

/** More servers than a pool has, because glusterd is slow far below this number, and as many clients. */
const mostMachines = 1_000;
/** Enough for names in the DNS and a storage network, and for several renamings. */
const mostAliases = 16;
/** Each disk, the pool, and for each volume its options, its shares and five informational items. */
const mostPieces = mostMachines * mostSlots + 1 + mostVolumes * 7;

const addressText = { maxLength: 45, pattern: '^[0-9a-f.:]+$', 'x-kind': 'address' } as const;

const machine = {
  name: Described(
    ServerName,
    'the canonical host name in lower case, such as "alpha": in brick specs, probes and on the bus',
  ),
  address: Type.String({
    ...addressText,
    description:
      'the address of its name, by which all others reach it, such as "10.0.0.11", IPv6 in lower case',
  }),
  aliases: Type.Array(Described(ServerName, 'another name in lower case'), {
    maxItems: mostAliases,
    default: [],
    description: `other names of the same machine, such as ["gluster1"], at most ${mostAliases}; keep those by which bricks were made`,
  }),
  storage_address: Type.Optional(
    Type.String({
      ...addressText,
      description:
        'its address in the network of GlusterFS, such as "192.168.7.11": peers and new bricks use it instead of its name',
    }),
  ),
  storage_name: Type.Optional(
    Described(
      ServerName,
      'a name for its storage address, such as "san1": peers and new bricks use it instead of the bare address',
    ),
  ),
};

export const DeclaredServer = Strict({
  ...machine,
  zone: Type.Optional(
    Described(
      Zone,
      'where it stands, outermost first, such as "dc1/rack2"; it goes above what its agent.toml says, and copies are kept in different zones',
    ),
  ),
  ...declaredSlots,
});
export type DeclaredServer = Static<typeof DeclaredServer>;

export const DeclaredClient = Strict(machine);
export type DeclaredClient = Static<typeof DeclaredClient>;

/** How manual changes to Mortar's configuration are handled: reverted, or only reported. */
export const driftPolicies = ['repair', 'report'] as const;
export type DriftPolicy = (typeof driftPolicies)[number];

export const DeclaredCluster = Strict({
  servers: Type.Array(DeclaredServer, {
    minItems: 1,
    maxItems: mostMachines,
    description: 'at least one [[servers]] with name and address',
  }),
  clients: Type.Array(DeclaredClient, {
    maxItems: mostMachines,
    default: [],
    description: 'one [[clients]] with name and address for each machine that only mounts volumes',
  }),
  volumes: DeclaredVolumes,
  firewall: Type.Optional(DeclaredFirewall),
  mounts: Type.Optional(
    Type.Array(DeclaredMount, {
      maxItems: mostMounts,
      description: 'one [[mounts]] with volume, on and at for each place at which a volume is mounted',
    }),
  ),
  nfs: Type.Optional(DeclaredNfs),
  s3: Type.Optional(DeclaredS3),
  shares: Type.Optional(DeclaredShares),
  configuration: Strict(
    {
      drift: OneOf(driftPolicies, {
        description:
          '"repair" to restore manual changes in Mortar’s part of a file (the default), or "report" to keep them and report a finding',
      }),
    },
    { default: { drift: 'repair' }, description: 'a table [configuration] with drift' },
  ),
});
export type DeclaredCluster = Static<typeof DeclaredCluster>;

export const emptyCluster: DeclaredCluster = {
  servers: [],
  clients: [],
  volumes: [],
  configuration: { drift: 'repair' },
};

/** The stored declaration, with its time in ms since 1970. */
export const Declaration = Type.Object({
  /** Its last server can be retired, because the pool may have others that are not declared. */
  cluster: Strict({
    ...DeclaredCluster.properties,
    servers: Type.Array(DeclaredServer, { maxItems: mostMachines }),
  }),
  changedAt: Type.Integer({ minimum: 0 }),
  /**
   * The pending work that the user approved by applying the declaration. Each item has its subject and the hash of the plan in the preview.
   * The hash is null if the declaration leaves no choice, or if no plan was possible yet.
   */
  consents: Type.Optional(
    Type.Array(
      Type.Object({
        // The longest subject is a host name, a colon and a mount point.
        subject: Type.String({ maxLength: 512 }),
        hash: Nullable(Type.String({ maxLength: 64 })),
        /** Set if the preview showed that a higher storage.reserve takes space from existing bricks. */
        raisesReserve: Type.Optional(Type.Boolean()),
        /** The disks that the preview showed for a new volume: their total size, and the hash of their plan if it had one. */
        disks: Type.Optional(
          Type.Object({
            bytes: Type.Integer({ minimum: 1 }),
            hash: Nullable(Type.String({ maxLength: 64 })),
          }),
        ),
      }),
      { maxItems: mostPieces },
    ),
  ),
  /** The connected clients that the preview showed as cut off. */
  cutOff: Type.Optional(CutOff),
});
export type Declaration = Static<typeof Declaration>;

export type Machine = DeclaredServer | DeclaredClient;

/** Returns all declared hosts, servers first. */
export function machinesOf({ servers, clients }: DeclaredCluster): Machine[] {
  return [...servers, ...clients];
}

/** Returns the canonical name of the declared host that has `alias`. Undefined if none has it. */
export function ownerOfAlias(cluster: DeclaredCluster | undefined, alias: string): ServerName | undefined {
  const machines = cluster === undefined ? [] : machinesOf(cluster);
  return machines.find(({ aliases }) => aliases.some((each) => each === alias))?.name;
}

/** Returns the canonical name, then the aliases and the storage name. */
export function namesOf({ name, aliases, storage_name }: Machine): ServerName[] {
  return [name, ...aliases, ...(storage_name === undefined ? [] : [storage_name])];
}
