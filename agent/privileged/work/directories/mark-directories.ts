// Marks the directories of a volume ahead of its first expansion, which then only has to mark the newer ones.

import { describeDirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import { type Applied, refused, type Verb } from '../verb.ts';
import type { DirectoryGuard } from './directory-guard.ts';
import { needsMarks } from './record-directories.ts';

type Own = { directories: DirectoryGuard };

export const markDirectories: Verb<'mark-directories', Own> = {
  isDone: () => Promise.resolve(false),

  async apply(step, { gluster, directories }): Promise<Applied> {
    const volume = await gluster.readVolume(step.volume);
    if (volume?.id !== step.volumeId || volume.status !== 'started' || !needsMarks(volume))
      return refused(`${step.volume} is not a started volume with one subvolume`);
    const job = await directories.mark(volume);
    if (job === null) return { kind: 'begun', message: `marked the directories of ${step.volume}` };
    return {
      kind: job.status === 'running' ? 'busy' : 'failed',
      message: describeDirectoryJob(job, step.volume),
    };
  },
};
