// The steps that give a volume new or larger bricks, and fill them.

import { Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import { AbsolutePath, PeerUuid, ServerName, VolumeId, VolumeName } from '../names.ts';
import { describeLayer, Layers } from '../report/layer.ts';
import { MoveId } from '../report/moves.ts';
import { ThinPoolName } from '../report/thin-pool.ts';
import { OneOf } from '../schema.ts';
import { addCopies } from './add-copies.ts';
import { BrickName, NewBrick, specsOf } from './brick-name.ts';
import { defineStep } from './define-step.ts';
import { isForced, ofTask, onBrick, onVolume, reservePercent } from './step-fields.ts';

/** One order of a heal starts the self-heal daemons of at most this many volumes. */
export const mostDaemonsToStart = 100;

export const growableTypes = ['xfs', 'ext4', 'ext3'] as const;

const onFilesystem = {
  ...onVolume,
  mountPoint: AbsolutePath,
  /** The device as shown in the mount table. */
  device: AbsolutePath,
  type: OneOf(growableTypes),
};

export const brickSteps = [
  defineStep('make-brick-directory', {
    fields: {
      /** The server of the new brick, on which the step runs. */
      server: ServerName,
      /** The required mount point. It prevents a directory from being created below an unmounted disk. */
      mountPoint: AbsolutePath,
      path: AbsolutePath,
    },
    describe: ({ server, path }) => `create the brick directory ${path} on ${server}`,
    traits: ['isHarmless', 'isPlacing'],
  }),
  defineStep('add-brick', {
    fields: {
      ...onVolume,
      /** The number of bricks of the volume before the step. It prevents a second add-brick. */
      brickCountBefore: Type.Integer({ minimum: 1 }),
      /** In Gluster's order: each consecutive set is a subvolume, with an arbiter last. */
      bricks: Type.Array(NewBrick, { minItems: 1, maxItems: 1000 }),
      /** Set when the step is ordered. No bricks are added while the volume has open files that cannot be kept. */
      sparesOpenFiles: Type.Optional(Type.Boolean()),
      /** Set when the step is ordered. The bricks are added even if the clients cannot be held. */
      mayGoUnheld: Type.Optional(Type.Literal(true)),
      /** Set when the step is ordered. It then also turns cluster.lookup-optimize off and fixes the layout, for the steps that follow it. */
      fixesLayout: Type.Optional(Type.Literal(true)),
      isForced,
      reservePercent,
    },
    describe: ({ volume, bricks }) => `add ${specsOf(bricks)} to ${volume}`,
    traits: ['isAdding', 'isRearranging'],
  }),
  addCopies,
  defineStep('fix-layout', {
    fields: ofTask,
    describe: ({ volume }) => `fix the layout of ${volume}, so that existing directories use the new bricks`,
    traits: ['renewsLayout', 'isRearranging'],
  }),
  /** Moves files off the subvolume of a brick, until it is no fuller than the volume, or empty. */
  defineStep('rebalance', {
    fields: {
      ...onVolume,
      path: AbsolutePath,
      /** Set when the step is ordered. */
      move: Type.Optional(MoveId),
      /** The subvolume is marked as leaving, and all its files move. */
      isEmptying: Type.Optional(Type.Literal(true)),
      /** Files that are being written move too. */
      takesBusy: Type.Optional(Type.Literal(true)),
    },
    describe: ({ volume, server, path, isEmptying, takesBusy }) =>
      isEmptying
        ? `move all files of ${volume} off the subvolume of ${server}:${path}${takesBusy ? ', including busy ones' : ''}, and check each`
        : `rebalance ${volume}: move the largest idle files off the subvolume of ${server}:${path}, and check each`,
    traits: ['movesFiles'],
  }),
  /** Ends the work of a `rebalance`. Its current file stays or moves whole. */
  defineStep('stop-moves', {
    fields: { ...onBrick, move: MoveId },
    describe: ({ volume, server, path }) => `stop moving files of ${volume} off ${server}:${path}`,
    traits: ['isHarmless', 'isChore', 'hasOwnLane', 'isDoneWithoutVolume'],
    changes: ['gluster'],
  }),
  /** Enlarges the device of a mounted filesystem into the unused space below it. */
  defineStep('grow-layers', {
    fields: { ...onFilesystem, layers: Layers },
    describe: ({ server, layers }) =>
      `on ${server}, enlarge ${layers.map((layer) => `${describeLayer(layer)} to ${formatBytes(layer.sizeBytes)}`).join(', then ')}`,
  }),
  /** Grows a mounted filesystem to the size of its enlarged device. */
  defineStep('grow-filesystem', {
    fields: {
      ...onFilesystem,
      /** The old size of the filesystem and the new size of the device. They prevent the same growth from being planned twice. */
      sizeBytesBefore: Type.Integer({ minimum: 1 }),
      deviceBytes: Type.Integer({ minimum: 1 }),
      /** Set if the device is a volume of this pool, and is first enlarged to `deviceBytes`. */
      thinPool: Type.Optional(ThinPoolName),
    },
    describe: ({ server, mountPoint, type, device, deviceBytes, thinPool }) =>
      thinPool === undefined
        ? `expand the ${type} filesystem on ${server}:${mountPoint} to its device ${device}`
        : `enlarge the thin volume and the filesystem of ${server}:${mountPoint} to ${formatBytes(deviceBytes)}`,
    traits: ['isHarmless'],
  }),
  /**
   * Replaces an old brick with a new, empty one. Gluster supports only `commit force`, which skips the checks of the new directory. The step
   * runs on the server of the new brick, because only that server can make these checks.
   */
  defineStep('replace-brick', {
    fields: {
      ...onVolume,
      brickCount: Type.Integer({ minimum: 2 }),
      old: BrickName,
      /** The peer of the old brick. If it is offline, only the other servers show the change. */
      oldPeer: PeerUuid,
      new: NewBrick,
      /** The mount point above the new brick. */
      mountPoint: AbsolutePath,
      /** The amount of data that the heal will copy to the new brick, which other placements must leave free. */
      expectedBytes: Type.Integer({ minimum: 0 }),
      reservePercent,
    },
    describe: (step) => `replace ${specsOf([step.old])} of ${step.volume} with ${specsOf([step.new])}`,
    traits: ['isAdding', 'isRearranging'],
  }),
  /** Heals a brick from the others of its set. Done when there are no pending heals and it holds as much as the others. */
  defineStep('heal', {
    fields: {
      ...onVolume,
      brick: BrickName,
      /**
       * Set when the step is ordered. First marks the whole brick as outdated on the others, which takes the brick offline for some seconds.
       */
      beginsAnew: Type.Optional(Type.Boolean()),
      /** Set when the step is ordered. The volumes whose self-heal or quota daemons are started first. */
      daemonsToStart: Type.Optional(
        Type.Array(Type.Object({ volume: VolumeName, volumeId: VolumeId }), { maxItems: mostDaemonsToStart }),
      ),
      /** Set when the step is ordered. The brick is healed, so the order only starts daemons. */
      isHealed: Type.Optional(Type.Boolean()),
    },
    describe: ({ volume, brick }) =>
      `heal ${specsOf([brick])} of ${volume} from the other bricks of its subvolume, and start stopped self-heal and quota daemons in the pool`,
    traits: ['isHarmless', 'completesBricks'],
  }),
];

/** The last step of an expansion. A new mount reads old directories, and a file is created and removed on each new subvolume. */
export const proveExpansion = defineStep('prove-expansion', {
  fields: {
    ...onVolume,
    /** The bricks after these are new. */
    brickCountBefore: Type.Integer({ minimum: 1 }),
  },
  describe: ({ volume }) => `check ${volume} and its new bricks through a new mount`,
  traits: ['isHarmless'],
  changes: [],
});
