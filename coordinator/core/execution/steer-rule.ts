// The rule of the step that steers new files. The expansion is complete without it, so a job that fails only leaves a note.
import { describeDirectoryJob } from '../../../shared/model/report/directory-job.ts';
import { serverNamed } from '../cluster/cluster.ts';
import { ownServer, running, type StepRule, unknown, whyVolumeClosed } from './step-rule.ts';

export const steerRule: StepRule<'steer-files'> = {
  limitMs: 60_000,
  outcomeDone: 'starts',
  isWholeAtAnyTime: true,
  witnesses: ownServer,
  /** It needs no reminder, but a restarted agent has lost the job. */
  repeatAfterMs: () => Infinity,

  // The add-brick of the same plan has replaced any earlier job on this server.
  observe(step, cluster, { attempts }) {
    const server = serverNamed(cluster, step.server);
    if (!server?.isFresh || server.gluster === null) return unknown(`no recent data from ${step.server}`);
    const job = server.gluster.directoryJobs?.find(
      ({ volumeId, task }) => volumeId === step.volumeId && task === 'steer',
    );
    const isStop = step.spared.length === 0;
    if (isStop && job?.status !== 'running') return { kind: 'shown', note: null };
    if (job === undefined || (isStop && attempts === 0)) return { kind: 'absent' };
    const sentence = describeDirectoryJob(job, step.volume);
    return job.status === 'running'
      ? running(`${step.server} is ${sentence}`)
      : { kind: 'shown', note: sentence };
  },

  whyNotYet: (step, cluster) =>
    step.spared.length === 0 ? null : whyVolumeClosed(step, cluster, ['heals-done']),
  stop: (step, _, done) => (done.includes(step) ? null : { ...step, spared: [] }),
};
