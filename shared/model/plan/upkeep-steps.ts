// The steps of repairs that are one command of GlusterFS for a running volume. None of them changes which bricks it has.

import { Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import { formatAmount } from '../../lib/format-amount.ts';
import { QuotaUnit } from '../report/directory-quota.ts';
import { ReplicaTarget, targetSpec } from '../report/replication.ts';
import { OneOf } from '../schema.ts';
import { BrickName, specsOf } from './brick-name.ts';
import { defineStep, type StepIn } from './define-step.ts';
import { onBrick, onVolume } from './step-fields.ts';

export const upkeepSteps = [
  /** Starts all stopped bricks and daemons of a started volume. It is refused if that could start a brick that is not in `bricks`. */
  defineStep('force-start', {
    fields: {
      ...onVolume,
      bricks: Type.Array(BrickName, { maxItems: 1000 }),
      /** How long they must stay up before the repair is done, because what has stopped them can strike again. */
      watchMs: Type.Optional(Type.Integer({ minimum: 1 })),
    },
    describe: ({ volume, bricks }) =>
      `start ${bricks.length === 0 ? '' : `${specsOf(bricks)} and `}the stopped daemons of ${volume}`,
  }),
  /** Starts the next round of index heals now. */
  defineStep('request-heal', {
    fields: onVolume,
    describe: ({ volume }) => `start the pending heals of ${volume}`,
    traits: ['isHarmless', 'startsHeals'],
  }),
  /** Sets the quota on the root of a volume. */
  defineStep('set-quota', {
    fields: { ...onVolume, limitBytes: Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER }) },
    describe: ({ volume, limitBytes }) => `set the quota of ${volume} to ${formatBytes(limitBytes)}`,
    traits: ['isHarmless'],
  }),
  /** Sets a limit of a directory, whose path is as in reports. */
  defineStep('set-directory-quota', {
    fields: {
      ...onBrick,
      unit: QuotaUnit,
      limit: Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER }),
    },
    describe: ({ volume, path, limit, unit }) =>
      `set the quota of ${path} in ${volume} to ${formatAmount(limit, unit)}`,
    traits: ['isHarmless'],
  }),
  /** Stops a geo-replication session, or resumes a paused one. */
  defineStep('change-session', {
    fields: { ...onVolume, target: ReplicaTarget, change: OneOf(['stop', 'resume'] as const) },
    describe: ({ volume, target, change }) =>
      `${change} the geo-replication of ${volume} to ${targetSpec(target)}`,
    traits: ['isHarmless'],
  }),
];
export type UpkeepStep = StepIn<typeof upkeepSteps>;
