// Marks the directories of a volume ahead of its first expansion, which then only has to mark the newer ones.
import { describeDirectoryJob } from '../../../shared/model/report/directory-job.ts';
import { needsMarks } from '../directories/record-directories.ts';
import { type Applied, refused, type Verb } from './verb.ts';

export const markDirectories: Verb<'mark-directories'> = {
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
