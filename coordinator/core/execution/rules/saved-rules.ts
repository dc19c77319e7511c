// The rules of the steps that restore and delete saved copies. Each can be repeated, and its outcome finishes it.
import type { RestoreStep } from '../../../../shared/model/plan/saved-steps.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { brickSpec, bricksOf, type Cluster, type ClusterVolume } from '../../cluster/cluster.ts';
import { volumeOfStep } from '../step-rule.ts';
import { serverRule } from './server-rules.ts';

/** Why a restore must wait; null if it need not. A brick that is away may have the same name with another gfid. */
export function whyNotWritable(whole: ClusterVolume): string | null {
  const { name, status } = whole.volume;
  if (status !== 'started') return `${name} is not started`;
  const down = bricksOf(whole).find(({ isUp }) => isUp !== true);
  return down === undefined
    ? null
    : `a restore needs all bricks of ${name}, and ${brickSpec(down.brick)} is not up`;
}

function whyNotYet(step: RestoreStep, cluster: Cluster): string | null {
  const volume = volumeOfStep(step, cluster);
  if (volume === undefined) return `no server knows ${step.volume}`;
  // A brick that has died must not keep the plan open.
  const mayClear = volume.subvolumes.every(({ bricks }) => bricks.some(({ isUp }) => isUp === true));
  return step.kind === 'clear-restore' && mayClear ? null : whyNotWritable(volume);
}

function stop({ server, volume, volumeId, copy }: RestoreStep): Step {
  return { kind: 'clear-restore', server, volume, volumeId, copy };
}

export const savedRules = {
  'stage-saved': serverRule<'stage-saved'>({ whyNotYet, stop }),
  'restore-saved': serverRule<'restore-saved'>({ whyNotYet, stop }),
  // No report shows the directory, so none is awaited after a failure.
  'clear-restore': serverRule<'clear-restore'>({ whyNotYet, witnesses: () => [] }),
  'delete-saved': serverRule<'delete-saved'>(),
};
