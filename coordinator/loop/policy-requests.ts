// Handles API requests that change a policy, or freeze the cluster. Each change is saved before it is acknowledged.

import { isSameJson } from '../../shared/lib/same-json.ts';
import type { VolumeName } from '../../shared/model/names.ts';
import type { ClusterIntent, ClusterRequest } from '../../shared/model/policy/cluster-intent.ts';
import type { Policy } from '../../shared/model/policy/policy.ts';
import { entryOfPolicy } from './journal-entries.ts';
import type { RequestEdges } from './request-edges.ts';

export function createPolicyRequests({ live, clock, commit }: RequestEdges) {
  return {
    /** The caller has validated the policy. With null, the volume follows the default policy again. */
    setPolicy(volume: VolumeName, policy: Policy | null, who: string): void {
      const entry = entryOfPolicy(live.view(), { volume, policy }, who, clock.now());
      commit({ policies: [{ volume, policy }], journal: [entry] });
    },
    /** Sets the default policy and the freeze, which the caller has validated. Returns the resulting settings. */
    setCluster(request: ClusterRequest, who: string): ClusterIntent {
      const now = clock.now();
      const before = live.view().intent;
      const changedAt = request.isFrozen === before.isFrozen ? before.changedAt : now;
      const { maintenance, isRestored, retired } = before;
      const intent = {
        ...request,
        freezeReason: request.isFrozen ? request.freezeReason : null,
        changedAt,
        ...(isRestored && request.isFrozen && { isRestored }),
        ...(maintenance === undefined ? {} : { maintenance }),
        ...(retired && { retired }),
      };
      const journal = describeChanges(before, intent).map(
        (change) => ({ at: now, plan: null, event: 'cluster-set', message: `${change} by ${who}` }) as const,
      );
      commit({ intent, journal });
      return intent;
    },
  };
}

function describeChanges(before: ClusterIntent, after: ClusterIntent): string[] {
  const changes = isSameJson(before.defaults, after.defaults) ? [] : ['the cluster’s default policy was set'];
  if (before.isFrozen !== after.isFrozen)
    changes.push(`the cluster was ${after.isFrozen ? 'frozen' : 'thawed'}`);
  else if (before.freezeReason !== after.freezeReason) changes.push('the reason for the freeze was changed');
  return changes;
}
