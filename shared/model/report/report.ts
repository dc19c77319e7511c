// A report contains all data of an agent and is sent after each change and every 30 s. A beat contains the frequently changing numbers and
// is sent every second. Both have the ID of the agent's run and a sequence number, so late messages can be detected.

import { type Static, Type } from 'typebox';
import { ConfigurationState } from '../configuration/configuration-state.ts';
import { PortCheck } from '../mesh/port-check.ts';
import { AbsolutePath, ServerName, VolumeId, Zone } from '../names.ts';
import { Epoch, Ticket } from '../plan/order.ts';
import { Nullable } from '../schema.ts';
import { Account, mostAccounts } from './account.ts';
import { Brick, LastKnown, mostBricks } from './brick.ts';
import { SeenDisk } from './disk.ts';
import { Dropped } from './dropped.ts';
import { Filesystem, mostFilesystems, SilentFilesystem } from './filesystem.ts';
import { Firewall } from './firewall.ts';
import { Gluster } from './gluster.ts';
import { GlusterMount, mostGlusterMounts, UnmountedLine } from './gluster-mount.ts';
import { Load } from './load.ts';
import { ListeningPort, NameResolution } from './network.ts';
import { mostNfsMounts, NfsMount } from './nfs-mount.ts';
import { mostSlots } from './offered-slot.ts';
import { SavedParts } from './saved-part.ts';
import { Section } from './section.ts';
import { mostTags, Slot } from './slot.ts';
import { mostThinPools, ThinPool } from './thin-pool.ts';

/** The maximum number of resolved names in a report. */
export const mostNames = 2_000;

/** The schema for the result of each observer, by section. The table of observers has exactly these keys. */
export const sectionValues = {
  filesystems: Type.Array(Type.Union([Filesystem, SilentFilesystem]), { maxItems: mostFilesystems }),
  slots: Type.Array(Slot, { maxItems: mostSlots }),
  gluster: Gluster,
  bricks: Type.Array(Brick, { maxItems: mostBricks }),
  ports: Type.Array(ListeningPort, { maxItems: 2000 }),
  names: Type.Array(NameResolution, { maxItems: mostNames }),
  /** Addresses of its interfaces that other hosts could reach. */
  addresses: Type.Array(Type.String({ maxLength: 64 }), { maxItems: 256 }),
  configuration: ConfigurationState,
  firewall: Firewall,
  mounts: Type.Array(GlusterMount, { maxItems: mostGlusterMounts }),
  /** All disks, including undeclared ones. */
  inventory: Type.Array(SeenDisk, { maxItems: 512 }),
  /** Regular user accounts. Empty on machines without a mounted volume or NFS directory. */
  accounts: Type.Array(Account, { maxItems: mostAccounts }),
  nfsMounts: Type.Array(NfsMount, { maxItems: mostNfsMounts }),
  unmounted: Type.Array(UnmountedLine, { maxItems: mostGlusterMounts }),
  thinPools: Type.Array(ThinPool, { maxItems: mostThinPools }),
  savedCopies: SavedParts,
} as const;
export type SectionName = keyof typeof sectionValues;
export type SectionValue<K extends SectionName> = Static<(typeof sectionValues)[K]>;

export type Sections = { [K in SectionName]: Section<SectionValue<K>> };
export const sectionSchemas = Object.fromEntries(
  Object.entries(sectionValues).map(([name, value]) => [name, Section(value)]),
);

/** The origin of an agent's message. */
export const Origin = {
  server: ServerName,
  /** A random ID of this run of the agent. With a new one, `sequence` starts again. */
  run: Type.String({ minLength: 8, maxLength: 64 }),
  sequence: Type.Integer({ minimum: 0 }),
  /** ms since 1970 by the agent's clock. It is compared with other clocks only to measure the offset. */
  sentAt: Type.Integer({ minimum: 0 }),
};

export const Report = Type.Object({
  ...Origin,
  agentVersion: Type.String({ maxLength: 64 }),
  /** The location of the server. Null if it is not configured. */
  zone: Type.Optional(Nullable(Zone)),
  /** Tags of the server. */
  tags: Type.Optional(Type.Array(Type.String({ maxLength: 64 }), { maxItems: mostTags })),
  /** The highest epoch that the privileged process has accepted. 0 before the first order, null if that process did not respond. */
  epoch: Nullable(Epoch),
  /** The ticket for the next order. Missing if the privileged process did not respond. */
  ticket: Type.Optional(Ticket),
  /** Changes with each boot of the server. */
  boot: Type.Optional(Type.String({ maxLength: 64 })),
  /** Its answers to the newest inquiries about ports. Missing if it answers none. */
  portChecks: Type.Optional(Type.Array(PortCheck, { maxItems: 2 })),
  /** Set while the sections can be a minute old, because nothing has changed. */
  isQuiet: Type.Optional(Type.Boolean()),
  /** Messages that the agent dropped within the last hour, newest first. */
  dropped: Type.Optional(Type.Array(Dropped, { maxItems: 16 })),
  /** Where the agent looks for a coordinator that has moved, as `host:port`. Missing if it has not moved. */
  coordinator: Type.Optional(Type.String({ maxLength: 300 })),
  /** Whether the agent has the addresses of a group of coordinators, and expects the pulse of its leader. */
  knowsGroup: Type.Optional(Type.Boolean()),
  /** The problem of a renewal that is overdue, and how long the credential for the bus is still valid. Missing if there is none. */
  renewal: Type.Optional(
    Type.Object({ validMs: Type.Integer({ minimum: 0 }), problem: Type.String({ maxLength: 1024 }) }),
  ),
  /** Unknown parts that the coordinator removed, each with its place. Only the coordinator sets this. */
  lost: Type.Optional(Type.Array(Type.String())),
  /** What was last known of each brick, while the section `bricks` fails. Only the coordinator sets this. */
  lastBricks: Type.Optional(
    Type.Array(Type.Object({ volumeId: VolumeId, path: AbsolutePath, lastKnown: LastKnown }), {
      maxItems: mostBricks,
    }),
  ),
  sections: Type.Unsafe<Sections>(Type.Object(sectionSchemas)),
});
export type Report = Static<typeof Report>;

export const Beat = Type.Object({
  ...Origin,
  filesystems: Type.Array(
    Type.Object({
      mountPoint: AbsolutePath,
      freeBytes: Type.Integer({ minimum: 0 }),
      inodesFree: Type.Integer({ minimum: 0 }),
    }),
    { maxItems: mostFilesystems },
  ),
  bricks: Type.Array(Type.Object({ path: AbsolutePath, isUp: Type.Boolean() }), { maxItems: mostBricks }),
  /** In one beat every 15 s. */
  load: Type.Optional(Load),
});
export type Beat = Static<typeof Beat>;
