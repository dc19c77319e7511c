// When a client creates a directory on new bricks, it can copy an empty owner and mode back to the old ones. The add-brick step itself
// protects the directories (agent/privileged/work/directories), so plans need no precaution.

import { describeDirectoryJob } from '../../../shared/model/report/directory-job.ts';
import { bricksOf, type ClusterVolume } from '../cluster/cluster.ts';
import { directoryJobsIn } from '../cluster/directory-jobs.ts';
import type { Hazard, Situation, Symptom } from './hazard.ts';

export const directoriesReset: Hazard = {
  id: 'directories-reset',
  trigger: 'Bricks are added while directories are in use.',
  harm: 'Directories can lose their owner, mode or setgid bit.',
  response: 'Marks and records them first, and undoes damage.',
  advice: 'Add bricks only with Mortar.',
  guide: { page: 'risks.md', heading: 'Changes without Mortar' },
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
  findings: (situation) => [...findLocked(situation.volume), ...findUnprotected(situation)],
};

function findLocked(whole: ClusterVolume): Symptom[] {
  if (!bricksOf(whole).some(({ seen, server, isUp }) => seen?.isRootLocked && isUp && server?.isFresh))
    return [];
  const { name } = whole.volume;
  const sentence = `the root directory of ${name} has mode 000, so only root can use the volume`;
  return [{ code: 'root-locked', subject: name, sentence }];
}

function findUnprotected({ cluster, volume: { volume } }: Situation): Symptom[] {
  const job = directoryJobsIn(cluster).findLast(
    ({ status, volumeId }) => status === 'failed' && volumeId === volume.id,
  );
  if (job === undefined) return [];
  const sentence = `on ${job.server}, ${describeDirectoryJob(job, volume.name)}`;
  const details = { SERVER: job.server, as: job.task === 'restore' ? 'after-expansion' : undefined };
  return [{ code: 'directories-unprotected', subject: volume.name, sentence, details }];
}
