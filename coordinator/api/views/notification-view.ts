// A notification target in a list.

import { type Static, Type } from 'typebox';
import { Notified } from '../../../shared/model/findings/notification.ts';
import { Version } from '../versions.ts';
import { Standing, standing } from './standing.ts';

export type { ShownTarget, TargetChange } from '../../notify/target-settings.ts';

export const ListedTarget = Type.Object({
  ...Notified.properties,
  standing: Standing,
  /** Whether it can be changed through the API. Targets in coordinator.toml can only be changed there. */
  isEditable: Type.Boolean(),
  version: Version,
});
export type ListedTarget = Static<typeof ListedTarget>;

export function listTarget(target: Notified, isEditable: boolean): ListedTarget {
  return { ...target, standing: targetStanding(target), isEditable };
}

function targetStanding({ failingSince, deliveredAt, problem: reason }: Notified): Standing {
  if (failingSince !== null) return standing('failing', 'critical', { since: failingSince, reason });
  if (deliveredAt === null)
    return standing('untested', 'quiet', {
      reason: 'nothing was sent since its last change or the start of the coordinator',
    });
  return reason === null
    ? standing('ok', 'good')
    : standing('incomplete', 'warning', { since: deliveredAt, reason });
}
