// The warning in the response to a changed policy, PURE.
import { Type } from 'typebox';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { warningOfMoves } from '../../../shared/model/policy/unattended-moves.ts';

export const PolicyWarning = {
  warning: Type.Optional(
    Type.String({
      description: 'If the policy moves files without approval: the risk, and the command that ends it.',
    }),
  ),
};

/** Returns the field for the policy of `volume`, or for the default policy if that is null. */
export function viewWarning(policy: Policy, volume: VolumeName | null): { warning?: string } {
  const warning = warningOfMoves(policy, volume);
  return warning === null ? {} : { warning };
}
