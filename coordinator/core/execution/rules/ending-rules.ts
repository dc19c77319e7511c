// The rules of the steps that stop and delete a volume, and purge its bricks.
import type { Cluster } from '../../cluster/cluster.ts';
import { volumeById } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { closedDeletionGates, closedStopGates, findUses } from '../../gates/stop-gates.ts';
import type { GateInput } from '../../gates/volume-gates.ts';
import { listServers, observeChange, observeVolume } from '../observe-change.ts';
import {
  changeByCommand,
  failed,
  partial,
  poolServers,
  type StepRule,
  type VolumeStep,
  volumeOfStep,
} from '../step-rule.ts';
import { serverRule } from './server-rules.ts';

export const stopVolumeRule: StepRule<'stop-volume'> = {
  ...changeByCommand,
  witnesses: poolServers,
  observe: (step, cluster) =>
    observeChange(step, cluster, { what: 'the stop', isIn: ({ status }) => status !== 'started' }),
  whyNotYet: (step, cluster) =>
    firstOf(step.mustBeUnused ? closedDeletionGates : closedStopGates, step, cluster),
  whyAbandoned: (step, cluster, state) => (step.mustBeUnused ? whyUsed(step, cluster, state) : null),
};

/** A volume that is gone is noticed for all steps, in advance-step.ts. */
export const deleteVolumeRule: StepRule<'delete-volume'> = {
  ...changeByCommand,
  witnesses: poolServers,
  observe: (step, cluster) =>
    observeVolume(step, cluster, ({ volume, isConsistent }, reports) => {
      if (isConsistent === false) return partial(`${step.volume} still exists on ${listServers(reports)}`);
      return volume.status === 'started' ? failed(`${step.volume} was started again`) : { kind: 'absent' };
    }),
  whyNotYet: (step, cluster) => firstOf(closedDeletionGates, step, cluster),
  whyAbandoned: whyUsed,
};

export const purgeBrickRule = serverRule<'purge-brick'>({
  whyAbandoned: ({ volume, formerId }, cluster) =>
    volumeById(cluster, formerId) === undefined ? null : `the volume ${volume} exists again`,
});

function whyUsed(step: VolumeStep, cluster: Cluster, state: State): string | null {
  return firstOf(({ volume }) => findUses(state, cluster, volume), step, cluster);
}

function firstOf(
  obstacles: (input: GateInput) => string[],
  step: VolumeStep,
  cluster: Cluster,
): string | null {
  const volume = volumeOfStep(step, cluster);
  return volume === undefined
    ? `no server knows ${step.volume}`
    : (obstacles({ cluster, volume })[0] ?? null);
}
