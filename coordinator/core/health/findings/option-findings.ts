// Findings about volume options that make clients fail while all bricks are healthy.
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { isOptionOn } from '../../../../shared/model/volume/volume.ts';
import type { ClusterVolume } from '../../cluster/cluster.ts';
import { hasNoReserve } from '../../cluster/space/brick-space.ts';
import { makeFinding } from '../make-finding.ts';

export function optionFindings(volume: ClusterVolume): Finding[] {
  return [...findNoReserve(volume), ...findUnweighted(volume)];
}

function findNoReserve({ volume }: ClusterVolume): Finding[] {
  if (!hasNoReserve(volume)) return [];
  const sentence = `storage.reserve of ${volume.name} is 0: a brick that was full when this was set keeps refusing writes`;
  return [makeFinding('reserve-off', volume.name, sentence)];
}

/** A smaller difference leaves less than a fifth of the largest subvolume unused. */
const unequalRatio = 1.25;

function findUnweighted({ volume, subvolumes }: ClusterVolume): Finding[] {
  if (isOptionOn(volume, 'cluster.weighted-rebalance', true)) return [];
  const sizes = subvolumes.flatMap(({ sizeBytes }) => sizeBytes ?? []);
  if (Math.max(...sizes) <= unequalRatio * Math.min(...sizes)) return [];
  const sentence = `cluster.weighted-rebalance of ${volume.name} is off: its smaller subvolumes fill first, even after a rebalance`;
  return [makeFinding('layout-unweighted', volume.name, sentence)];
}
