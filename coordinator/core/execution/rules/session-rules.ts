// The rules of the steps that set up a geo-replication session, which are done when the workers of all bricks show it, and the wait of other
// steps until an operator has stopped it.

import { atTime } from '../../../../shared/lib/time.ts';
import type { VolumeId } from '../../../../shared/model/names.ts';
import type { KindWith, StepOf } from '../../../../shared/model/plan/step.ts';
import { targetSpec } from '../../../../shared/model/report/replication.ts';
import { type Cluster, volumeById } from '../../cluster/cluster.ts';
import { type ReplicaState, sessionsOf, shortDelayMs } from '../../cluster/volume-sessions.ts';
import { listed } from '../../cluster/wording.ts';
import type { VolumeGateName } from '../../gates/volume-gates.ts';
import { creatorOf } from '../../plans/session-steps.ts';
import { poolServers, type StepRule, unknown, whyVolumeClosed } from '../step-rule.ts';

type SessionStep = KindWith<'isOfSession'>;
type StepOfVolume = { readonly volume: string; readonly volumeId: VolumeId };

/** A session changes no brick, and files may move or heal meanwhile. */
export const gatesWithoutSession = [
  'no-task-running',
  'no-removal-open',
  'heals-done',
] as const satisfies readonly VolumeGateName[];

export const createSessionRule = ruleOf<'create-session'>(['missing']);
export const startSessionRule = ruleOf<'start-session'>(['missing', 'stopped']);

/** The rule of a step after which no worker is in one of the states `before`. */
function ruleOf<K extends SessionStep>(before: readonly ReplicaState[]): StepRule<K> {
  return {
    outcomeDone: 'must-show',
    isWholeAtAnyTime: true,
    observe({ volume: name, volumeId, target }: StepOf<SessionStep>, cluster: Cluster) {
      const volume = volumeById(cluster, volumeId);
      if (volume === undefined) return unknown(`no server knows ${name}`);
      const replica = sessionsOf(volume).find((each) => each.target === targetSpec(target));
      if (replica === undefined) return { kind: 'absent' };
      const { state, silent } = replica;
      if (silent.length > 0) return unknown(`no recent data about the session from ${listed(silent)}`);
      return before.includes(state) ? { kind: 'absent' } : { kind: 'shown', note: null };
    },
    witnesses: poolServers,
    whyNotYet: (step, cluster) => whyVolumeClosed(step, cluster, gatesWithoutSession),
  };
}

/**
 * What an operator must do before bricks of the volume can be removed or replaced, in one sentence with the command; null if no geo-replication
 * is running. GlusterFS refuses both otherwise. With `isLastCopy`, the changes of the bricks must be copied first.
 */
export function whySessionRuns(
  { volume: name, volumeId }: StepOfVolume,
  cluster: Cluster,
  isLastCopy: boolean,
): string | null {
  const running = runningSession(volumeId, cluster);
  if (running === undefined) return null;
  const { target, state, servers } = running;
  const command = `gluster volume geo-replication ${name} ${target}`;
  // GlusterFS takes the session for running on servers that lack its files.
  if (state === 'missing') {
    const creator = creatorOf(cluster, running) ?? 'a server that can log in to the other cluster';
    return `the geo-replication to ${target} lacks ${listed(servers)}. Run on ${creator}: ${command} create push-pem force && ${command} start force`;
  }
  const behind = isLastCopy ? whyNotCopied({ volume: name, volumeId }, cluster) : null;
  return (
    behind ??
    `the geo-replication must be stopped for this step, and started again after the plan. Run: ${command} stop`
  );
}

/** What a running geo-replication has yet to copy, in one sentence; null if nothing. It does so without an operator. */
export function whyNotCopied({ volume: name, volumeId }: StepOfVolume, cluster: Cluster): string | null {
  const running = runningSession(volumeId, cluster);
  if (running === undefined || running.state === 'missing') return null;
  const { target, isFirstCopy, behindSince } = running;
  if (isFirstCopy) return `the first copy of ${name} to ${target} is not finished`;
  // While files are written, the last changes are never copied.
  if (behindSince === null || cluster.now - behindSince < shortDelayMs) return null;
  return `changes of ${name} since ${atTime(behindSince)} are not copied to ${target} yet`;
}

function runningSession(volumeId: VolumeId, cluster: Cluster) {
  const volume = volumeById(cluster, volumeId);
  return volume && sessionsOf(volume).find(({ isStopped }) => !isStopped);
}
