// The goals that change where data is stored: bricks, servers and disks.

import { type Static, Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import { AbsolutePath, PeerUuid, ServerName, VolumeId } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';
import { throttles } from '../volume/throttles.ts';
import { BrickName } from './brick-name.ts';
import { byName, defineGoal, ofVolume, placing, replicating } from './define-goal.ts';

/** The place for a brick: any slot of a server, or the one at that path. */
const Target = Type.Object({ server: ServerName, slot: Nullable(AbsolutePath) });
export type Target = Static<typeof Target>;

const howToRebalance = {
  isLayoutOnly: Type.Boolean(),
  /** The speed of moving files. Null for the one in the policy of the volume. */
  throttle: Nullable(OneOf(throttles)),
};
/** The operator accepts that files move while they are being written. */
const takesBusy = Type.Optional(Type.Literal(true));
const ofDisk = { server: ServerName, mountPoint: AbsolutePath };
const ofDiskSize = { ...ofDisk, sizeBytes: Nullable(Type.Integer({ minimum: 1 })) };

const replacing = [...placing, 'replace-brick', 'heal'] as const;
const moving = ['set-option', 'set-throttle'] as const;
const rebalancing = [...moving, 'fix-layout', 'rebalance'] as const;
const removing = [
  ...moving,
  'remove-brick-start',
  'rebalance',
  'check-emptied',
  'remove-brick-commit',
] as const;

export const spaceGoals = [
  defineGoal('grow', {
    request: byName,
    fields: ofVolume,
    describe: ({ volume }) => `expand ${volume}`,
    prefix: 'grow',
    steps: ['grow-filesystem', ...placing, 'add-brick', ...rebalancing, 'prove-expansion', ...replicating],
    traits: ['isGrowth'],
  }),
  /** Moves a brick to another slot, for example because its disk or server has failed. Without `onto`, the placement chooses. */
  defineGoal('replace-brick', {
    request: { ...byName, brick: BrickName, onto: Nullable(Target) },
    fields: { ...ofVolume, brick: BrickName },
    describe: ({ volume, brick }) => `replace ${brick.host}:${brick.path} of ${volume}`,
    prefix: 'replace',
    steps: replacing,
  }),
  /** Removes a whole subvolume after its files have moved. `subvolume` counts from 0; null selects the one with the least data to move. */
  defineGoal('shrink', {
    request: { ...byName, subvolume: Nullable(Type.Integer()), takesBusy },
    fields: { ...ofVolume, bricks: Type.Array(BrickName, { minItems: 1, maxItems: 1000 }), takesBusy },
    describe: ({ volume, bricks }) =>
      `remove ${bricks.length === 1 ? 'a brick' : `${bricks.length} bricks`} from ${volume}`,
    prefix: 'shrink',
    steps: removing,
  }),
  /** Makes all subvolumes equally full. With `isLayoutOnly`, existing files stay where they are, and only new ones go to emptier subvolumes. */
  defineGoal('rebalance', {
    request: { ...byName, ...howToRebalance },
    fields: { ...ofVolume, ...howToRebalance },
    describe: ({ volume, isLayoutOnly }) =>
      isLayoutOnly ? `fix the layout of ${volume}` : `rebalance ${volume}`,
    prefix: 'rebalance',
    steps: rebalancing,
  }),
  /** Moves all bricks off a server and detaches it from the pool. A brick is replaced, or its whole subvolume moves to new bricks. */
  defineGoal('retire', {
    request: { server: ServerName },
    fields: {
      server: ServerName,
      peer: PeerUuid,
      volumes: Type.Array(Type.Object(ofVolume), { maxItems: 1000 }),
    },
    describe: ({ server }) => `retire ${server}`,
    prefix: 'retire',
    steps: [...replacing, 'add-brick', 'fix-layout', ...removing, 'detach-peer'],
  }),
  /** Joins the declared servers into one pool, by their canonical names. */
  defineGoal('form-pool', {
    request: {},
    fields: { servers: Type.Array(ServerName, { minItems: 2, maxItems: 1000 }) },
    describe: ({ servers }) => `form a pool of ${servers.length} servers`,
    prefix: 'pool',
    steps: ['start-glusterd', 'probe-peer'],
  }),
  /** Formats and mounts a declared disk before it is needed. */
  defineGoal('prepare-disk', {
    request: ofDisk,
    fields: ofDisk,
    describe: ({ server, mountPoint }) => `prepare the disk of ${server} for ${mountPoint}`,
    prefix: 'disk',
    steps: ['format-disk'],
  }),
  /** Creates disks for a volume without free slots, or enlarges those under its bricks. */
  defineGoal('add-disks', {
    request: byName,
    fields: {
      ...byName,
      /** Null for a declared volume that does not exist yet. */
      volumeId: Nullable(VolumeId),
      isEnlarging: Type.Optional(Type.Boolean()),
    },
    describe: ({ volume, isEnlarging }) =>
      isEnlarging ? `enlarge the disks of ${volume}` : `create disks for ${volume}`,
    prefix: 'disks',
    steps: ['provide-disk'],
    traits: ['isGrowth'],
  }),
  /** Enlarges a disk that Mortar has created. Removes it if the size is null. */
  defineGoal('change-disk', {
    request: ofDiskSize,
    fields: ofDiskSize,
    describe: ({ server, mountPoint, sizeBytes }) =>
      sizeBytes === null
        ? `remove the disk of ${server} for ${mountPoint}`
        : `enlarge the disk of ${server} for ${mountPoint} to ${formatBytes(sizeBytes)}`,
    prefix: 'disk',
    steps: ['provide-disk'],
  }),
];
