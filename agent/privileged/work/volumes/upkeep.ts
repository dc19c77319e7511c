// The verbs that are one command of GlusterFS for a running volume. Only the reports of all servers show their effect, so they always run.
// Repeating them does no harm.

import { includesBrick } from '../../../../shared/model/plan/brick-name.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { UpkeepStep } from '../../../../shared/model/plan/upkeep-steps.ts';
import { quotaArgument } from '../../../../shared/model/report/directory-quota.ts';
import { targetSpec } from '../../../../shared/model/report/replication.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import { endLostHealDaemon } from '../glusterd/heal-daemons.ts';
import { connectMs, startDaemons, toStart } from '../glusterd/start-daemons.ts';
import { readSession } from '../replication/read-worker.ts';
import { type Applied, problemOfChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';

export const upkeepVerbs: { [K in UpkeepStep['kind']]: Verb<K> } = {
  'force-start': onStartedVolume(forceStart),
  'request-heal': onStartedVolume(({ volume }, edges) =>
    request(['heal', volume], `started an index heal of ${volume}`, edges),
  ),
  'set-quota': onStartedVolume(({ volume, limitBytes }, edges) =>
    request(['quota', volume, 'limit-usage', '/', `${limitBytes}`], `set the quota of ${volume}`, edges),
  ),
  'set-directory-quota': onStartedVolume(setDirectoryQuota),
  'change-session': onStartedVolume(changeSession),
};

/** An order can be minutes old, and `start force` would also start a volume that an operator has stopped since. */
function onStartedVolume<K extends UpkeepStep['kind']>(apply: Verb<K>['apply']): Verb<K> {
  return {
    isDone: () => Promise.resolve(false),
    async apply(step, edges) {
      const found = await volumeOfStep(step, edges);
      if (!found.ok) return refused(found.sentence);
      const { name, status } = found.volume;
      return status === 'started' ? apply(step, edges) : refused(`${name} is not started`);
    },
  };
}

/** GlusterFS skips a brick whose directory it cannot reach. */
async function forceStart({ volume, bricks }: StepOf<'force-start'>, edges: StepEdges): Promise<Applied> {
  const other = (await edges.gluster.readBricks(volume)).find(
    ({ host, path, isUp, hasDirectory }) =>
      !isUp && hasDirectory && !includesBrick(bricks, { host: host.toLowerCase(), path }),
  );
  if (other !== undefined)
    return refused(`${other.host}:${other.path} would start too, but is not in the plan`);
  const alsoServed = await endLostHealDaemon(volume, edges);
  const result = await request(
    ['start', volume, 'force'],
    `started the stopped processes of ${volume}`,
    edges,
  );
  await wait(edges.clock, connectMs);
  const others = await startDaemons({ daemonsToStart: alsoServed.map(toStart) }, edges);
  return others?.kind === 'unknown' ? others : result;
}

/** GlusterFS keeps the percentage of the soft limit. */
async function setDirectoryQuota(
  { volume, path, unit, limit }: StepOf<'set-directory-quota'>,
  edges: StepEdges,
): Promise<Applied> {
  const directory = quotaArgument(path);
  if (directory === null) return refused(`${path} cannot be passed to gluster`);
  const command = unit === 'bytes' ? 'limit-usage' : 'limit-objects';
  return request(
    ['quota', volume, command, directory, `${limit}`],
    `set the quota of ${path} in ${volume}`,
    edges,
  );
}

/** Without `force`, GlusterFS refuses to stop a session that does not run on every server. */
async function changeSession(
  { volume, target, change }: StepOf<'change-session'>,
  edges: StepEdges,
): Promise<Applied> {
  const session = ['geo-replication', volume, targetSpec(target)];
  if (change === 'stop') return request([...session, 'stop', 'force'], 'stopped the session', edges);
  if ((await readSession(volume, target, edges)) === 'Started')
    return { kind: 'begun', message: 'already done' };
  return request([...session, 'resume'], 'resumed the session', edges);
}

async function request(words: readonly string[], message: string, edges: StepEdges): Promise<Applied> {
  return (await problemOfChange(['volume', ...words], edges)) ?? { kind: 'begun', message };
}
