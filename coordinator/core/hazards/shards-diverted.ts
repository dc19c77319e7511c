// Below cluster.min-free-disk, new shards go to another subvolume than their name says, and writes to them can fail.

import { freeDiskLimit, isSharded } from '../../../shared/model/volume/volume.ts';
import { parseSpaceLimit } from '../cluster/space/brick-space.ts';
import { subvolumeSubject } from '../cluster/wording.ts';
import type { Hazard, Situation, Symptom } from './hazard.ts';

export const shardsDiverted: Hazard = {
  id: 'shards-diverted',
  appliesTo: ({ volume }) => isSharded(volume.volume),
  trigger: 'A sharded subvolume is below cluster.min-free-disk.',
  harm: 'Writes can fail with "Stale file handle".',
  response: 'Reports it.',
  advice: 'Enlarge its disks. To gain time, set that option to 1%.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
  findings: findDivertedShards,
};

function findDivertedShards({ volume: { volume, subvolumes } }: Situation): Symptom[] {
  const { name, status } = volume;
  if (subvolumes.length < 2 || status !== 'started') return [];
  const limit = freeDiskLimit(volume);
  return subvolumes.flatMap(({ index, sizeBytes, freeBytes }): Symptom[] => {
    if (sizeBytes === null || freeBytes === null || freeBytes >= (parseSpaceLimit(limit)?.(sizeBytes) ?? 0))
      return [];
    const sentence = `subvolume ${index + 1} of ${name} has less free space than cluster.min-free-disk (${limit}): writes to new shards can fail`;
    return [
      {
        code: 'shards-diverted',
        subject: subvolumeSubject(volume, index),
        sentence,
        details: { VOLUME: name },
      },
    ];
  });
}
