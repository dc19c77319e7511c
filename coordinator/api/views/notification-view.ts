// A notification target in a list.
import { type Static, Type } from 'typebox';
import { Notified } from '../../../shared/model/findings/notification.ts';

export type { ShownTarget, TargetChange } from '../../notify/target-settings.ts';

export const ListedTarget = Type.Object({
  ...Notified.properties,
  /** Whether it can be changed through the API. Targets in coordinator.toml can only be changed there. */
  isEditable: Type.Boolean(),
});
export type ListedTarget = Static<typeof ListedTarget>;
