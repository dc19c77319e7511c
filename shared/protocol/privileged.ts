// The protocol between the unprivileged agent and the privileged process on the unix socket: one JSON object per line, with an ID that
// matches responses to requests. Looks only read; orders are forwarded with their signature.

import { type Static, Type } from 'typebox';
import { Generation } from '../model/configuration/bundle.ts';
import { ConfigurationState } from '../model/configuration/configuration-state.ts';
import { AbsolutePath } from '../model/names.ts';
import { Epoch, Outcome, Ticket } from '../model/plan/order.ts';
import { Brick } from '../model/report/brick.ts';
import { SeenDisk, SlotDisk } from '../model/report/disk.ts';
import { RootUsage } from '../model/report/filesystem.ts';
import { GatewayNeed } from '../model/report/firewall.ts';
import { Gluster } from '../model/report/gluster.ts';
import { GlusterMount, mostGlusterMounts, UnmountedLine } from '../model/report/gluster-mount.ts';
import { HealInquiry } from '../model/report/heal-entries.ts';
import { ListeningPort } from '../model/report/network.ts';
import { mostSlots, OfferedSlot } from '../model/report/offered-slot.ts';
import { mostNames } from '../model/report/report.ts';
import { SavedParts } from '../model/report/saved-part.ts';
import { GroupRoom, ThinPoolStatus } from '../model/report/thin-pool.ts';
import { OneOf } from '../model/schema.ts';
import { SignedBundle, SignedOrder } from './messages.ts';

/** Read operations that need root, by name, with the schema of their result. */
export const lookValues = {
  gluster: Gluster,
  bricks: Type.Array(Brick),
  ports: Type.Array(ListeningPort),
  /** Declared disks, from agent.toml as root reads it, or from the signed bundle. */
  disks: Type.Array(Type.Object({ mountPoint: AbsolutePath, ...SlotDisk.properties })),
  /** All mounted Gluster volumes, including those that Mortar did not mount, and whether they respond. */
  mounts: Type.Array(GlusterMount, { maxItems: mostGlusterMounts }),
  unmounted: Type.Array(UnmountedLine, { maxItems: mostGlusterMounts }),
  /** All disks of the server. */
  inventory: Type.Array(SeenDisk),
  rootUsage: RootUsage,
  savedCopies: SavedParts,
  /** By their names in the device mapper. */
  thinPools: Type.Array(Type.Object({ name: Type.String(), status: ThinPoolStatus })),
  volumeGroups: Type.Array(Type.Object({ name: Type.String(), room: GroupRoom })),
  /** The highest epoch accepted so far. 0 before the first order. */
  epoch: Epoch,
  /** The state of the pushed configuration, with the names and slots declared in it. */
  configuration: Type.Object({
    state: ConfigurationState,
    names: Type.Array(Type.String({ maxLength: 253 }), { maxItems: mostNames }),
    /** Slots for bricks in the pushed configuration. */
    slots: Type.Array(OfferedSlot, { maxItems: mostSlots }),
  }),
  /**
   * The output of nft as JSON and as text with handles. Both are empty if there are no rules, or if nft failed, with the reason in
   * `problem`.
   */
  firewall: Type.Object({
    json: Type.String(),
    listing: Type.String(),
    problem: Type.Union([Type.String(), Type.Null()]),
    /** What the pushed configuration needs to pass. Older processes do not return it. */
    gateway: Type.Optional(Type.Array(GatewayNeed)),
  }),
} as const;
export type LookName = keyof typeof lookValues;
export type LookValue<K extends LookName> = Static<(typeof lookValues)[K]>;
export const lookNames = Object.keys(lookValues) as LookName[];

const Id = Type.Integer({ minimum: 0 });

export const PrivilegedRequest = Type.Union([
  Type.Object({
    id: Id,
    kind: Type.Literal('look'),
    look: OneOf(lookNames),
  }),
  Type.Object({ id: Id, kind: Type.Literal('order'), order: SignedOrder }),
  Type.Object({ id: Id, kind: Type.Literal('bundle'), bundle: SignedBundle }),
  /** Confirms firewall rules on trial, because the agent has seen that other servers reach this one. */
  Type.Object({ id: Id, kind: Type.Literal('confirm'), generation: Generation }),
  /** Only reads. The next look at the bricks has the result. */
  Type.Object({ id: Id, kind: Type.Literal('inspect'), inquiry: HealInquiry }),
]);
export type PrivilegedRequest = Static<typeof PrivilegedRequest>;

export const PrivilegedResponse = Type.Union([
  /** The ticket for the next order. Older processes do not return one. */
  Type.Object({
    id: Id,
    kind: Type.Literal('seen'),
    value: Type.Unknown(),
    ticket: Type.Optional(Ticket),
  }),
  Type.Object({ id: Id, kind: Type.Literal('outcome'), outcome: Outcome }),
  Type.Object({ id: Id, kind: Type.Literal('taken') }),
  Type.Object({ id: Id, kind: Type.Literal('error'), code: Type.String(), message: Type.String() }),
]);
export type PrivilegedResponse = Static<typeof PrivilegedResponse>;
