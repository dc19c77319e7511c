// When a client creates a directory on new bricks, that copy inherits ACLs, and a second client can spread its unfinished owner and mode to
// the old ones. The add-brick step holds the clients and creates the directories itself (agent/privileged/work/hold).

import { bricksOf, type ClusterVolume } from '../cluster/cluster.ts';
import { directoryJobsOf } from '../cluster/directory-jobs.ts';
import { type Hazard, type Situation, type Symptom, warn } from './hazard.ts';

/** An add-brick waits unless this risk was approved (execution/protect-clients.ts). */
const risk = warn('clients-unheld', whyClientsUnheld);

export const directoriesReset: Hazard = {
  id: 'directories-reset',
  trigger: 'Bricks are added while directories are in use.',
  harm: 'Directories can lose their owner, mode or setgid bit, and gain ACLs.',
  response: 'Makes the clients wait, and copies the directories itself. If it cannot, asks for an approval.',
  advice: 'Add bricks only with Mortar.',
  guide: { page: 'risks.md', heading: 'Clients during an expansion' },
  effects: { add: [risk], layout: [], move: [], remove: [], commit: [], replace: [] },
  findings: (situation) => [...findLocked(situation.volume), ...findUnprotected(situation)],
};

/** The harm of an expansion if a server has found that it cannot hold clients; otherwise null. */
export function whyClientsUnheld({ cluster, volume }: Pick<Situation, 'cluster' | 'volume'>): string | null {
  const job = directoryJobsOf(cluster, volume.volume.id).find(({ fault }) => fault === 'unheld');
  return job === undefined
    ? null
    : `${job.message}; without it, directories can have wrong permissions until Mortar has restored them, calls can fail, and programs can lose deleted files that they have open`;
}

function findLocked(whole: ClusterVolume): Symptom[] {
  if (!bricksOf(whole).some(({ seen, server, isUp }) => seen?.isRootLocked && isUp && server?.isFresh))
    return [];
  const { name } = whole.volume;
  const sentence = `the root directory of ${name} has mode 000, so only root can use the volume`;
  return [{ code: 'root-locked', subject: name, sentence }];
}

function findUnprotected({ cluster, volume: { volume } }: Situation): Symptom[] {
  const job = directoryJobsOf(cluster, volume.id).findLast(({ status }) => status === 'failed');
  if (job === undefined) return [];
  const details = { SERVER: job.server, as: job.fault === 'loss' ? 'after-expansion' : undefined };
  return [
    {
      code: 'directories-unprotected',
      subject: volume.name,
      sentence: `on ${job.server}, ${job.message}`,
      details,
    },
  ];
}
