// Findings about volume options that make clients fail while all bricks are healthy.
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { isOptionOn, isSharded, subvolumeSize, type Volume } from '../../../shared/model/volume/volume.ts';
import { hasNoReserve, parseSpaceLimit } from '../cluster/brick-space.ts';
import type { ClusterVolume, Subvolume } from '../cluster/cluster.ts';
import { forcedMode } from '../gates/unsafe-options.ts';
import { freeDiskLimit } from '../plans/free-disk-limit.ts';
import { makeFinding, subvolumeSubject } from './make-finding.ts';

export function optionFindings(volume: ClusterVolume): Finding[] {
  return [...findForcedMode(volume), ...findNoReserve(volume), ...findUnweighted(volume)];
}

/** The other unsafe options do no harm until files are moved. */
function findForcedMode({ volume, subvolumes }: ClusterVolume): Finding[] {
  if (!forcedMode.isSet(volume)) return [];
  const harm = subvolumes.length > 1 ? ', and clients can read some files as empty' : '';
  const sentence = `${forcedMode.option} of ${volume.name} is set: the volume gets no new subvolumes${harm}`;
  return [makeFinding('mode-forced', volume.name, sentence)];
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

export function findDivertedShards(volume: Volume, { index, sizeBytes, freeBytes }: Subvolume): Finding[] {
  const isDistributed = volume.bricks.length > subvolumeSize(volume);
  if (!isDistributed || !isSharded(volume)) return [];
  if (volume.status !== 'started' || sizeBytes === null || freeBytes === null) return [];
  const limit = freeDiskLimit(volume);
  if (freeBytes >= (parseSpaceLimit(limit)?.(sizeBytes) ?? 0)) return [];
  const sentence = `subvolume ${index + 1} of ${volume.name} has less free space than cluster.min-free-disk (${limit}): writes to new shards can fail`;
  return [makeFinding('shards-diverted', subvolumeSubject(volume, index), sentence, { VOLUME: volume.name })];
}
