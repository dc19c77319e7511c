// The configuration of a server, /etc/mortar/agent.toml. Both processes of the agent read it. They must not import each other, so the
// schema and the defaults are here.

import { type Static, Type } from 'typebox';
import { Compile } from '../model/compile.ts';
import { RootSlot, rootSlotsOf } from '../model/declared/root-slot.ts';
import { AbsolutePath, ServerName, Zone } from '../model/names.ts';
import type { DiskDeclaration } from '../model/report/disk.ts';
import { mostSlots, type OfferedSlot, whyNotOffered } from '../model/report/offered-slot.ts';
import { isRootSlot, mostTags, Tag } from '../model/report/slot.ts';
import { OneOf } from '../model/schema.ts';

export const agentConfigPath = '/etc/mortar/agent.toml';

const logLevels = ['debug', 'info', 'warn', 'error'] as const;
// Descriptions are shown to the user as error messages.
const Path = Type.Unsafe<AbsolutePath>({
  ...AbsolutePath,
  description: 'an absolute path without . or .. in it',
});
const ZonePath = Type.Unsafe<Zone>({
  ...Zone,
  description: 'names from the outermost to the innermost, with / between them, like dc1/rack2',
});
const Name = Type.Unsafe<ServerName>({ ...ServerName, description: 'a host name in lower case' });

/** A blank disk that may be formatted. Its declaration is the permission. */
export const DiskConfig = Type.Object(
  {
    device: Type.Unsafe<AbsolutePath>({
      ...Path,
      description: 'the path of a disk, best below /dev/disk/by-id',
    }),
    serial: Type.Optional(Type.String({ minLength: 1, maxLength: 256 })),
    size_bytes: Type.Optional(Type.Integer({ minimum: 1, 'x-kind': 'disk-size' })),
    /** Whether the disk first gets a GPT with one partition. */
    partition: Type.Optional(Type.Boolean()),
    wsync: Type.Optional(Type.Boolean()),
  },
  { additionalProperties: false },
);

const Tags = Type.Array(Type.Unsafe<string>({ ...Tag, description: 'a word without a comma, like ssd' }), {
  maxItems: mostTags,
});

export const SlotConfig = Type.Object(
  {
    /** The directory for brick directories. */
    path: Path,
    /** The required mount point. Default: `path`. */
    mount: Type.Optional(Path),
    tags: Type.Optional(Tags),
    disk: Type.Optional(DiskConfig),
  },
  { additionalProperties: false, description: 'a table [[slots]] with path = "/bricks/b1"' },
);

/** Settings of the brick walk, which searches for files that were written outside GlusterFS. */
const BrickWalkFile = Type.Object(
  {
    /** For all bricks of the server together. 0 disables the walk. */
    entries_per_second: Type.Optional(Type.Integer({ minimum: 0, maximum: 100_000 })),
    /** The maximum share of time for the walk, in percent. On a busy disk the walk is therefore slower than its configured speed. */
    busy_percent: Type.Optional(Type.Integer({ minimum: 1, maximum: 100, 'x-kind': 'percent' })),
    /** The pause between two walks of a brick. */
    rest_seconds: Type.Optional(Type.Integer({ minimum: 1, maximum: 31_536_000, 'x-kind': 'seconds' })),
    /** The time between the first and the decisive check of a suspicious file. */
    look_again_seconds: Type.Optional(Type.Integer({ minimum: 1, maximum: 86_400, 'x-kind': 'seconds' })),
  },
  { additionalProperties: false },
);

/** The file as users write it. All settings are optional. */
export const AgentConfigFile = Type.Object(
  {
    name: Type.Optional(Name),
    /** The location of the server. Bricks of one subvolume are placed in different zones. */
    zone: Type.Optional(ZonePath),
    /** Tags of the server, which apply to all its slots. */
    tags: Type.Optional(Tags),
    /** Replaces the bus addresses that the server received when it joined. */
    nats: Type.Optional(
      Type.Object(
        {
          servers: Type.Array(
            Type.String({ minLength: 1, maxLength: 512, 'x-kind': 'nats-url', writeOnly: true }),
            {
              minItems: 1,
              maxItems: 16,
            },
          ),
        },
        { additionalProperties: false },
      ),
    ),
    slots: Type.Optional(
      Type.Array(SlotConfig, {
        maxItems: mostSlots,
        description: 'one [[slots]] with path = "/bricks/b1" for each place for bricks',
      }),
    ),
    root_slot: Type.Optional(RootSlot),
    coordinator_public_key: Type.Optional(Path),
    state_directory: Type.Optional(Path),
    socket: Type.Optional(Path),
    brick_walk: Type.Optional(BrickWalkFile),
    log_level: Type.Optional(OneOf(logLevels)),
  },
  { additionalProperties: false },
);
export type AgentConfigFile = Static<typeof AgentConfigFile>;

export interface BrickWalkConfig {
  entriesPerSecond: number;
  /** From 0 to 1. */
  busyShare: number;
  restMs: number;
  /** Set if the operator has chosen `restMs`, which then also applies to small bricks. */
  isRestFixed?: true;
  lookAgainMs: number;
}

export interface AgentConfig {
  name: ServerName;
  zone: Zone | null;
  tags: string[];
  /** Null for the addresses that the server received when it joined. */
  natsServers: string[] | null;
  slots: (OfferedSlot & { tags: string[] })[];
  /** PEM file of the key that must sign all orders. It may be missing until the server has joined. */
  coordinatorPublicKey: AbsolutePath;
  /** Owned by root. Each process has its own directory in it. */
  stateDirectory: AbsolutePath;
  /** The unix socket between the two processes. */
  socket: AbsolutePath;
  brickWalk: BrickWalkConfig;
  logLevel: (typeof logLevels)[number];
}

/** Returns `file` with its defaults. `hostName` in lower case is the default name. */
export function resolveAgentConfig(file: AgentConfigFile, hostName: string): AgentConfig {
  return {
    name: file.name ?? (hostName.toLowerCase() as ServerName),
    zone: file.zone ?? null,
    tags: file.tags ?? [],
    natsServers: file.nats?.servers ?? null,
    slots: [
      ...(file.slots ?? []).map((slot) => ({
        path: slot.path,
        mountPoint: slot.mount ?? slot.path,
        tags: slot.tags ?? [],
        ...(slot.disk === undefined ? {} : { disk: declarationOf(slot.disk) }),
      })),
      ...rootSlotsOf(file.root_slot).map((slot) => ({ ...slot, tags: [] })),
    ],
    coordinatorPublicKey: file.coordinator_public_key ?? ('/etc/mortar/coordinator.pub' as AbsolutePath),
    stateDirectory: file.state_directory ?? ('/var/lib/mortar' as AbsolutePath),
    socket: file.socket ?? ('/run/mortar/privileged.sock' as AbsolutePath),
    brickWalk: {
      // A brick with ten million files takes about five days, because their links double the number of entries. Disks can read more than a
      // hundred entries a second.
      entriesPerSecond: file.brick_walk?.entries_per_second ?? 50,
      busyShare: (file.brick_walk?.busy_percent ?? 10) / 100,
      restMs: (file.brick_walk?.rest_seconds ?? 86_400) * 1_000,
      ...(file.brick_walk?.rest_seconds !== undefined && { isRestFixed: true }),
      // Longer than Gluster takes to create, heal or move a file. Only the largest files take longer, and they show no signs meanwhile.
      lookAgainMs: (file.brick_walk?.look_again_seconds ?? 600) * 1_000,
    },
    logLevel: file.log_level ?? 'info',
  };
}

function declarationOf(disk: Static<typeof DiskConfig>): DiskDeclaration {
  return {
    device: disk.device,
    serial: disk.serial ?? null,
    sizeBytes: disk.size_bytes ?? null,
    hasPartition: disk.partition ?? false,
    ...(disk.wsync !== undefined && { wsync: disk.wsync }),
  };
}

/** Returns the first problem in `config` that the schema cannot detect, with a JSON pointer to its key. Empty if there is none. */
export function findAgentProblems({
  name,
  natsServers,
  slots,
}: AgentConfig): { pointer: string; sentence: string }[] {
  const wrong = (natsServers ?? []).findIndex((server) => !URL.canParse(server));
  if (wrong >= 0)
    return [{ pointer: `/nats/servers/${wrong}`, sentence: 'invalid address: check its host and port' }];
  if (!Compile(ServerName).Check(name)) {
    const sentence = `the host name "${name}" cannot be a server's name; set name to the name that its peers know it by`;
    return [{ pointer: '/name', sentence }];
  }
  for (const [at, slot] of slots.entries()) {
    const sentence = whyNotOffered(slots.slice(0, at + 1));
    if (sentence !== null)
      return [{ pointer: isRootSlot(slot) ? '/root_slot/path' : `/slots/${at}`, sentence }];
  }
  return [];
}
