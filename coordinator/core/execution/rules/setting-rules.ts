// The rules of steps that set an option or the throttle of a volume, or start it. They are done when every server shows the change, with
// one configuration. Bricks that do not come up are reported as findings. A running task adopts a new throttle at once.

import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { isSameValue } from '../../../../shared/model/volume/volume-options.ts';
import { setsAccess } from '../../clients/kept-access.ts';
import type { Cluster, ClusterVolume } from '../../cluster/cluster.ts';
import {
  closedAccessGates,
  closedGates,
  gatesWithoutOptions,
  type VolumeGateName,
} from '../../gates/volume-gates.ts';
import { livingMembers, poolOf } from '../../pool/pool.ts';
import { observeChange } from '../observe-change.ts';
import { changeByCommand, poolServers, type StepRule, type VolumeStep, volumeOfStep } from '../step-rule.ts';

type SettingKind = 'set-option' | 'reset-option' | 'set-throttle' | 'start-volume';

export const setOptionRule = ruleOf<'set-option'>(
  ({ option, value }) => `${option} = ${value}`,
  ({ options }, { option, value }) => isSameValue(option, options[option] ?? '', value),
  (cluster, volume, { option }) => gatesWithoutOptions(cluster, volume, [option]),
  setsAccess,
);

export const resetOptionRule = ruleOf<'reset-option'>(
  ({ option }) => `the reset of ${option}`,
  ({ options }, { option }) => options[option] === undefined,
  (cluster, volume, { option }) => gatesWithoutOptions(cluster, volume, [option]),
);

export const startVolumeRule = ruleOf<'start-volume'>(
  () => 'the start',
  ({ status }) => status === 'started',
  (cluster, volume) => gatesWithoutOptions(cluster, volume),
);

export const setThrottleRule = ruleOf<'set-throttle'>(
  () => 'the throttle',
  ({ options }, step) => options['cluster.rebal-throttle'] === step.throttle,
  () => ['heals-done'],
);

/** The rule of a setting called `what`, which a volume has if `isIn` returns true. The gates in `except` are ignored, and dead servers for steps that `passDead`. */
function ruleOf<K extends SettingKind>(
  what: (step: StepOf<K>) => string,
  isIn: (volume: Volume, step: StepOf<K>) => boolean,
  except: (cluster: Cluster, volume: ClusterVolume, step: StepOf<K>) => readonly VolumeGateName[],
  passDead: (step: StepOf<K>) => boolean = () => false,
): StepRule<K> {
  return {
    ...changeByCommand,
    isWholeAtAnyTime: true,
    observe: (step, cluster) =>
      observeChange(step, cluster, {
        what: what(step),
        isIn: (volume) => isIn(volume, step),
        ...(passDead(step) && { awaited: (volume) => livingMembers(poolOf(cluster, volume)) }),
      }),
    witnesses: poolServers,
    whyNotYet(step, cluster) {
      const named: VolumeStep = step;
      const volume = volumeOfStep(named, cluster);
      if (volume === undefined) return `no server knows ${named.volume}`;
      if (passDead(step)) return closedAccessGates({ cluster, volume })[0] ?? null;
      return closedGates({ cluster, volume }, except(cluster, volume, step))[0] ?? null;
    },
  };
}
