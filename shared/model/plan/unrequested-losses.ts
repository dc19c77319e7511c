// Finds the losses that need an explicit choice. The command loads this at its start, so it imports no schema.
import type { GoalKind } from './goal.ts';
import type { RiskCode } from './risk.ts';
import type { Loss, Stake } from './stake.ts';

/** The loss that a goal asks for, and that its steps name. Any other one is chosen by a hash that includes its name. */
const requested: { readonly [K in GoalKind]?: RiskCode } = {
  'purge-volume': 'files-deleted',
  'set-shares': 'files-deleted',
  'change-disk': 'disk-deleted',
  'delete-snapshot': 'snapshot-deleted',
  'delete-saved': 'saved-copy-deleted',
  'restore-saved': 'file-replaced',
  repair: 'copies-discarded',
};

export function unrequestedLosses(goal: GoalKind, stakes: readonly Stake[] = []): Loss[] {
  return stakes.flatMap(({ losses }) => losses.filter(({ code }) => code !== requested[goal]));
}
