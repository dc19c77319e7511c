// The fields that steps of several files have in common.

import { Type } from 'typebox';
import { AbsolutePath, ServerName, VolumeId, VolumeName } from '../names.ts';
import { KeepFreePercent } from '../report/slot.ts';
import { Nullable } from '../schema.ts';

/** A change to a whole volume runs on one server of its pool. The volume is identified by its ID. */
export const onVolume = { server: ServerName, volume: VolumeName, volumeId: VolumeId };

/** A step for one brick runs on its server. */
export const onBrick = { ...onVolume, path: AbsolutePath };

/** A rebalance task of a volume: for its layout, for its data, or to empty bricks that will be removed. */
export const ofTask = {
  ...onVolume,
  /**
   * The rebalance task on `server` right before the first order of the step, to distinguish it from the new one. Null if there was none,
   * and in a plan, because later tasks are not known yet.
   */
  taskIdBefore: Nullable(Type.String({ maxLength: 64 })),
};

/** Set if a new brick is in a root slot. */
export const isForced = Type.Optional(Type.Literal(true));

/** The storage.reserve that a volume without one gets first, for a new brick in a root slot. */
export const reservePercent = Type.Optional(KeepFreePercent);
