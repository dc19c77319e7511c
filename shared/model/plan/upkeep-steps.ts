// The steps of repairs that are one command of GlusterFS for a running volume. None of them changes which bricks it has.

import { type Static, Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import { formatAmount } from '../../lib/format-amount.ts';
import { AbsolutePath, ServerName, VolumeId, VolumeName } from '../names.ts';
import { QuotaUnit } from '../report/directory-quota.ts';
import { ReplicaTarget, targetSpec } from '../report/replication.ts';
import { OneOf } from '../schema.ts';
import { BrickName } from './goal.ts';

const onVolume = { server: ServerName, volume: VolumeName, volumeId: VolumeId };

export const upkeepSteps = [
  /** Starts all stopped bricks and daemons of a started volume. It is refused if that could start a brick that is not in `bricks`. */
  Type.Object({
    kind: Type.Literal('force-start'),
    ...onVolume,
    bricks: Type.Array(BrickName, { maxItems: 1000 }),
  }),
  /** Starts the next round of index heals now. */
  Type.Object({ kind: Type.Literal('request-heal'), ...onVolume }),
  /** Sets the quota on the root of a volume. */
  Type.Object({
    kind: Type.Literal('set-quota'),
    ...onVolume,
    limitBytes: Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER }),
  }),
  /** Sets a limit of a directory, whose path is as in reports. */
  Type.Object({
    kind: Type.Literal('set-directory-quota'),
    ...onVolume,
    path: AbsolutePath,
    unit: QuotaUnit,
    limit: Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER }),
  }),
  /** Stops a geo-replication session, or resumes a paused one. */
  Type.Object({
    kind: Type.Literal('change-session'),
    ...onVolume,
    target: ReplicaTarget,
    change: OneOf(['stop', 'resume'] as const),
  }),
] as const;
export type UpkeepStep = Static<(typeof upkeepSteps)[number]>;

export function describeUpkeep(step: UpkeepStep): string {
  switch (step.kind) {
    case 'force-start': {
      const specs = step.bricks.map(({ host, path }) => `${host}:${path}`).join(', ');
      return `start ${specs === '' ? '' : `${specs} and `}the stopped daemons of ${step.volume}`;
    }
    case 'request-heal':
      return `start the pending heals of ${step.volume}`;
    case 'set-quota':
      return `set the quota of ${step.volume} to ${formatBytes(step.limitBytes)}`;
    case 'set-directory-quota':
      return `set the quota of ${step.path} in ${step.volume} to ${formatAmount(step.limit, step.unit)}`;
    case 'change-session':
      return `${step.change} the geo-replication of ${step.volume} to ${targetSpec(step.target)}`;
  }
}
