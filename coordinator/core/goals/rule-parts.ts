// The parts that the rules of several goals share: finding the volume of a request or a plan, and asking the gates.
import type { VolumeId, VolumeName } from '../../../shared/model/names.ts';
import {
  type Cluster,
  type ClusterVolume,
  volumeById,
  volumeByName,
  volumesNamed,
} from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { noSuchVolume } from '../cluster/unknown-names.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { closedPoolGates } from '../gates/pool-gates.ts';
import type { GateInput } from '../gates/volume-gates.ts';
import { broken, type Violation } from '../plans/checks/violation.ts';
import type { NotFound, Preview } from '../plans/goal-rule.ts';
import { contextOf, type PolicyOf, type VolumeContext, type VolumeInCluster } from '../plans/policy-of.ts';

/** A plan for an existing volume, or for a declared one if its id is null. */
type OfVolume = { readonly goal: { readonly volume: VolumeName; readonly volumeId: VolumeId | null } };

/** Makes the `preview` of a rule from one that is given the volume of the request. */
export function previewOfVolume<R extends { readonly volume: VolumeName }>(
  preview: (context: VolumeContext, request: R) => Preview | NotFound,
): (state: State, cluster: Cluster, request: R) => Preview | NotFound {
  return (state, cluster, request) => {
    const volume = volumeByName(cluster, request.volume);
    if (volume === undefined) return { notFound: noSuchVolume(cluster, request.volume) };
    return preview(contextOf(state, cluster, volume), request);
  };
}

/** Makes the `whyNotNow` of a rule in the same way. */
export function obstacleOfVolume<R extends { readonly plan: OfVolume }>(
  whyNot: (context: VolumeContext, record: R) => string | null | undefined,
): (state: State, cluster: Cluster, record: R) => string | null {
  return (state, cluster, record) => {
    const volume = volumeOfPlan(cluster, record.plan);
    if (volume === undefined) return `no server knows the volume ${record.plan.goal.volume}`;
    return whyNot(contextOf(state, cluster, volume), record) ?? null;
  };
}

/** Makes the `check` of a rule in the same way. */
export function checkOfVolume<P extends OfVolume>(
  check: (plan: P, context: VolumeInCluster) => Violation[],
): (plan: P, cluster: Cluster, policyOf: PolicyOf) => Violation[] {
  return (plan, cluster, policyOf) => {
    const volume = volumeOfPlan(cluster, plan);
    if (volume === undefined) return [broken(6, `the volume ${plan.goal.volume} is unknown`)];
    return check(plan, { cluster, volume, policy: policyOf(plan.goal.volume) });
  };
}

export function volumeOfPlan(cluster: Cluster, { goal }: OfVolume): ClusterVolume | undefined {
  return goal.volumeId === null ? undefined : volumeById(cluster, goal.volumeId);
}

/** The answer if the name of the volume does not identify it; else null. */
export function whyAmbiguous({ cluster, volume }: VolumeContext): NotFound | null {
  const { name } = volume.volume;
  const hasNamesake = volumesNamed(cluster, name).some((other) => other !== volume);
  return hasNamesake ? { notFound: `there are several volumes called ${name}` } : null;
}

/** What the gates need to know about a change of the volume that would start now. */
export function gateInputOf({ state, cluster, volume }: VolumeContext, isForSpace = false): GateInput {
  return { cluster, volume, ...ongoing(state, cluster, volume, isForSpace) };
}

/** The closed gates for a change of disks. No volume and no pool changes, but only one change may run at a time. */
export function gatesOfDisks(state: State, cluster: Cluster): string[] {
  const question = { cluster, members: [], names: [], ...ongoing(state, cluster, null) };
  return closedPoolGates(question, ['not-frozen', 'no-plan-running']);
}
