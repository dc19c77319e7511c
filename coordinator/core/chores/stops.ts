// Applies the stops and the settings of unasked-table.ts.
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { State } from '../cluster/state.ts';
import { type Stop, type Unasked, type UnaskedId, unaskedTable } from './unasked-table.ts';

const sentences: Readonly<Record<Stop, string>> = {
  freeze: 'the cluster is frozen',
  maintenance: 'a server is in maintenance',
  'mode=off': 'its policy has mode=off',
  'mode=plan': 'its policy has mode=plan',
};

/** Whether `policy` lets Mortar do it unasked. */
export function isAllowedBy(id: UnaskedId, policy: Policy): boolean {
  return whyNotAllowed(unaskedTable[id], policy) === null;
}

/** Why it must not happen now to a volume with `policy`; null if it may. */
export function whyStopped(id: UnaskedId, { intent }: State, policy: Policy): string | null {
  const row: Unasked = unaskedTable[id];
  const isOn = (stop: Stop): boolean =>
    stop === 'freeze' ? intent.isFrozen : stop === 'maintenance' && intent.maintenance !== undefined;
  const stop = row.stoppedBy.find(isOn);
  return whyNotAllowed(row, policy) ?? (stop === undefined ? null : sentences[stop]);
}

function whyNotAllowed({ stoppedBy, needs }: Unasked, policy: Policy): string | null {
  const stop = stoppedBy.find((each) => each === `mode=${policy.mode}`);
  if (stop !== undefined) return sentences[stop];
  return needs === undefined || needs.isSet(policy) ? null : `its policy lacks ${needs.setting}`;
}
