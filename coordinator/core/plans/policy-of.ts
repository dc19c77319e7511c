// The policy of a volume (the one that an operator set for it, or else the cluster's default), and a volume together with its policy.
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';

/** Returns the policy of each volume, for checks of plans that change several. */
export type PolicyOf = (volume: VolumeName) => Policy;

export function policiesOf(state: State): PolicyOf {
  return (volume) => policyOf(state, volume);
}

export function policyOf(state: State, volume: VolumeName): Policy {
  return state.policies.get(volume) ?? state.intent.defaults;
}

/** A volume with its own policy, in the cluster for which a plan is written or checked. */
export interface VolumeInCluster {
  readonly cluster: Cluster;
  readonly volume: ClusterVolume;
  readonly policy: Policy;
}

/** A volume with its policy, and the state that has its history and its plans. */
export interface VolumeFacts {
  readonly state: State;
  readonly volume: ClusterVolume;
  readonly policy: Policy;
}

/** The same in its cluster, which is the view of `state`. */
export interface VolumeContext extends VolumeFacts {
  readonly cluster: Cluster;
}

export function contextOf(state: State, cluster: Cluster, volume: ClusterVolume): VolumeContext {
  return { state, cluster, volume, policy: policyOf(state, volume.volume.name) };
}
