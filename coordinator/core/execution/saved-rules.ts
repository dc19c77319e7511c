// The rules of the steps that restore and delete saved copies. Each can be repeated, and its outcome finishes it.
import type { RestoreStep } from '../../../shared/model/plan/saved-steps.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { serverRule } from './server-rules.ts';
import { volumeOfStep } from './step-rule.ts';

/** The agent waits this long for an order. */
const limitMs = 660_000;

/** Why a mount cannot create entries in all of the volume; null if it may. */
export function whyNotWritable({ volume, subvolumes }: ClusterVolume): string | null {
  if (volume.status !== 'started') return `${volume.name} is not started`;
  const down = subvolumes.find(({ bricks }) => bricks.every(({ isUp }) => isUp !== true));
  return down === undefined ? null : `subvolume ${down.index + 1} of ${volume.name} has no brick up`;
}

function whyNotYet(step: RestoreStep, cluster: Cluster): string | null {
  const volume = volumeOfStep(step, cluster);
  return volume === undefined ? `no server knows ${step.volume}` : whyNotWritable(volume);
}

function stop({ server, volume, volumeId, copy }: RestoreStep): Step {
  return { kind: 'clear-restore', server, volume, volumeId, copy };
}

export const savedRules = {
  'stage-saved': serverRule<'stage-saved'>({ limitMs, whyNotYet, stop }),
  'restore-saved': serverRule<'restore-saved'>({ limitMs, whyNotYet, stop }),
  // No report shows the directory, so none is awaited after a failure.
  'clear-restore': serverRule<'clear-restore'>({ limitMs, whyNotYet, witnesses: () => [] }),
  'delete-saved': serverRule<'delete-saved'>({ limitMs }),
};
