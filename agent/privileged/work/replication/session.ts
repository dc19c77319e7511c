// Sets up a geo-replication session. glusterd logs in to the other cluster, because this process has no network. Only the reports of all
// servers show whether each of them takes part in the session, so both steps always run. They keep what exists.

import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { targetSpec } from '../../../../shared/model/report/replication.ts';
import { readSessions } from '../../gluster/read-store.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import { readSession } from './read-worker.ts';

export const createSession: Verb<'create-session'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges): Promise<Applied> {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const isNew = !(await hasSession(step, edges));
    // For an existing session, `force` is the form that adds servers. A new one is created without it, so that GlusterFS refuses a volume that
    // is too small or has files.
    const problem =
      (await change(['system::', 'execute', 'gsec_create'], edges)) ??
      (await session(step, ['create', 'push-pem', ...(isNew ? [] : ['force'])], edges)) ??
      (await chooseMethod(step, edges));
    return problem ?? { kind: 'begun', message: `created the session with ${targetSpec(step.target)}` };
  },
};

export const startSession: Verb<'start-session'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges): Promise<Applied> {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const problem = await session(step, ['start', 'force'], edges);
    return problem ?? { kind: 'begun', message: `started the session with ${targetSpec(step.target)}` };
  },
};

/**
 * With rsync, the default, GlusterFS was seen to leave copies empty. A change while the session is running can stop it unnoticed, so the
 * method is only chosen before the first start.
 */
async function chooseMethod(step: StepOf<'create-session'>, edges: StepEdges): Promise<Applied | null> {
  const isStarted = (await readSession(step.volume, step.target, edges)) !== 'Created';
  return isStarted ? null : session(step, ['config', 'sync-method', 'tarssh'], edges);
}

async function hasSession({ volume, target }: StepOf<'create-session'>, edges: StepEdges): Promise<boolean> {
  const sessions = await readSessions(volume, edges);
  return sessions.some((each) => targetSpec(each) === targetSpec(target));
}

function session(
  { volume, target }: StepOf<'create-session'> | StepOf<'start-session'>,
  words: readonly string[],
  edges: StepEdges,
): Promise<Applied | null> {
  return change(['volume', 'geo-replication', volume, targetSpec(target), ...words], edges);
}

/** Null if the change was accepted. */
async function change(words: readonly string[], { gluster }: StepEdges): Promise<Applied | null> {
  const { kind, message } = await gluster.change(words);
  // glusterd says this if gsyncd has ended with an error, whatever it was.
  const hint = message.includes("Unable to get statefile's name")
    ? '. gsyncd, the program for geo-replication, fails on this server. GlusterFS 11.1 of Debian 13 does not support the Python version there'
    : '';
  return kind === 'accepted' ? null : { kind, message: `${message}${hint}` };
}
