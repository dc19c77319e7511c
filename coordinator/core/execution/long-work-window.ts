// When long work on a volume may begin.
import type { VolumeName } from '../../../shared/model/names.ts';
import { type MaintenanceWindow, nextOpening } from '../../../shared/model/policy/window.ts';
import type { State } from '../cluster/state.ts';
import { policyOf } from '../plans/policy-of.ts';

/** When `window` opens, ms since 1970; null if long work need not wait for it. */
export function windowOpensAt(
  state: State,
  volume: VolumeName,
  window: MaintenanceWindow | null,
  now: number,
): number | null {
  const isUrgent =
    policyOf(state, volume).longWork.outsideWindow === 'start' || state.emergencySince.has(volume);
  return window === null || isUrgent ? null : nextOpening(window, now);
}
