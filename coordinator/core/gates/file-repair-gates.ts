// The conditions for deleting copies of files. The agents check each file.
import type { RepairFiles } from '../../../shared/model/plan/repair-files.ts';
import { isOptionOn, lookupOption } from '../../../shared/model/volume/volume.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { isMoving } from '../hazards/files-half-moved.ts';
import { bricksWithoutDaemon, describeDaemonsDown, isHealingOff } from '../redundancy/heal-daemons.ts';
import { closedGates, closedHealGate } from './volume-gates.ts';

/** One sentence for each closed gate. */
export function closedFileGates(
  cluster: Cluster,
  volume: ClusterVolume,
  stage: RepairFiles['stage'],
): string[] {
  const { name } = volume.volume;
  // A move that has died may still count as running, and a write to a corrupt file leaves a pending heal.
  const closed = closedGates({ cluster, volume }, ['no-task-running', 'no-removal-open', 'heals-done']);
  if (volume.subvolumes.some((subvolume) => isMoving(volume.volume, subvolume)))
    closed.push(`files of ${name} are being moved`);
  if (stage === 'save' || stage === 'settle') {
    if (isOptionOn(volume.volume, lookupOption, true))
      closed.push(
        `${lookupOption} can hide moved files. To turn it off: gluster volume set ${name} ${lookupOption} off`,
      );
    return [...new Set([...closed, ...closedHealGate({ cluster, volume })])];
  }
  if (isHealingOff(volume.volume))
    closed.push(`self-heal is turned off for ${name}. To turn it on: gluster volume heal ${name} enable`);
  const without = bricksWithoutDaemon(volume);
  return without.length === 0 ? closed : [...closed, describeDaemonsDown(volume.volume, without)];
}
