// The warning in the response to a changed policy, PURE.
import { Type } from 'typebox';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { warningOfMoves } from '../../../shared/model/policy/unattended-moves.ts';
import { autoFindings } from '../../core/health/findings/auto-findings.ts';
import type { Current } from '../../loop/current.ts';

export const PolicyWarning = {
  warning: Type.Optional(
    Type.String({
      description:
        'If the policy moves files without approval: the risk, and the command that ends it. After a change to the mode `auto`, also what that lacks: slots, or a notification target.',
    }),
  ),
};

/** Returns the field for the policy of `volume`, or for the default policy if that is null. */
export function viewWarning(policy: Policy, volume: VolumeName | null): { warning?: string } {
  const warning = warningOfMoves(policy, volume);
  return warning === null ? {} : { warning };
}

/** The same for a policy that was just saved instead of `before`. The findings of `current` are older than its state. */
export function viewChangeWarning(
  before: Policy,
  policy: Policy,
  volume: VolumeName | null,
  { state, cluster }: Current,
): { warning?: string } {
  const volumes = cluster.volumes.filter(({ volume: { name } }) =>
    volume === null ? !state.policies.has(name) : name === volume,
  );
  const gaps = before.mode === 'auto' ? [] : autoFindings(state, { servers: cluster.servers, volumes });
  // Of the volumes without slots, the first stands for all.
  const sentences = [...Map.groupBy(gaps, ({ code }) => code).values()]
    .flatMap((same) => same.slice(0, 1))
    .map(({ sentence, remedy }) => `${sentence}. ${remedy}`);
  const warning = [...sentences, warningOfMoves(policy, volume) ?? []].flat().join(' ');
  return warning === '' ? {} : { warning };
}
