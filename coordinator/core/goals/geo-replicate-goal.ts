// Copies all changes of a volume to a volume of another cluster, with geo-replication of GlusterFS. Also adds new servers to a session, and
// starts a stopped one.
import { type ReplicaTarget, targetSpec } from '../../../shared/model/replication.ts';
import type { Step } from '../../../shared/model/step.ts';
import { type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { noSuchVolume } from '../cluster/unknown-names.ts';
import { replicasOf, type VolumeReplica } from '../cluster/volume-replicas.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { gatesWithoutSession } from '../execution/session-rules.ts';
import { closedGates } from '../gates/volume-gates.ts';
import { isHostInPool } from '../membership/known-names.ts';
import { poolOf } from '../membership/pool.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkSteps } from '../plans/check-steps.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import type { PlanRequestOf } from '../plans/plan-request.ts';
import { creatorOf, sessionSteps } from '../plans/session-steps.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { broken, type Violation } from '../plans/violation.ts';
import { serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';

export const geoReplicateGoal: GoalRule<'geo-replicate'> = {
  preview(state, cluster, request) {
    const { volume: name, target, from } = request;
    const [volume, ...others] = cluster.volumes.filter((each) => each.volume.name === name);
    if (volume === undefined) return { notFound: noSuchVolume(cluster, name) };
    if (others.length > 0) return { notFound: `there are several volumes called ${name}` };
    if (from !== null && !poolOf(cluster, volume).some((member) => member.name === from))
      return { notFound: `${from} is not in the pool of ${name}` };
    const itself = whyOntoItself(cluster, volume, target);
    if (itself !== null) return answerWithoutPlan({ volume: name, kind: 'blocked', what: itself });
    const spec = targetSpec(target);
    const replica = replicasOf(volume).find((each) => each.target === spec);
    const steps = stepsFor(cluster, volume, replica, request);
    if (steps.length === 0) {
      const what = `${name} is already geo-replicated to ${spec}`;
      return answerWithoutPlan({ volume: name, kind: 'nothing-to-do', what });
    }
    const goal = { kind: 'geo-replicate', volume: name, volumeId: volume.volume.id, target } as const;
    const login = `${target.user}@${target.host}`;
    const reasons = steps.some(({ kind }) => kind === 'create-session')
      ? [
          `root on ${steps[0]?.server} must be able to log in to ${login} without a password. To set this up, run there before you approve the plan: ssh-copy-id ${login}`,
        ]
      : [`the geo-replication to ${spec} is stopped`];
    const notes = { reasons, before: spaceNow(volume) };
    const plan = proposedBefore(state, writePlan(state, cluster, goal, steps, notes));
    const may = `${name} can be geo-replicated to ${spec}`;
    const mustNot = `the geo-replication of ${name} cannot be set up now`;
    return answerWithPlan(plan, may, mustNot, gatesNow(state, cluster, volume), checkSession(plan, cluster));
  },

  whyNotNow(state, cluster, { plan }) {
    const volume = volumeById(cluster, plan.goal.volumeId);
    if (volume === undefined) return `no server knows the volume ${plan.goal.volume}`;
    return whyOntoItself(cluster, volume, plan.goal.target) ?? gatesNow(state, cluster, volume)[0] ?? null;
  },

  check: (plan, cluster) => checkSession(plan, cluster),
};

/** The refusal if `target` is `volume` itself, in one sentence; else null. */
function whyOntoItself(cluster: Cluster, volume: ClusterVolume, target: ReplicaTarget): string | null {
  const { name } = volume.volume;
  return target.volume === name && isHostInPool(cluster, poolOf(cluster, volume), target.host)
    ? `${targetSpec(target)} is ${name} itself, because ${target.host} is in its pool: name a volume of another cluster`
    : null;
}

function stepsFor(
  cluster: Cluster,
  volume: ClusterVolume,
  replica: VolumeReplica | undefined,
  { target, from }: PlanRequestOf<'geo-replicate'>,
): Step[] {
  const server = from ?? (replica && creatorOf(cluster, replica)) ?? serverFor(volume);
  if (server === undefined) return [];
  const steps = sessionSteps(volume, target, server);
  if (replica === undefined || replica.state === 'missing') return steps;
  return replica.state === 'stopped' ? steps.slice(1) : [];
}

/** One session of the goal is created once, then started, by one server. */
function checkSession(plan: PlanFor<'geo-replicate'>, cluster: Cluster): Violation[] {
  const { goal, steps } = plan;
  const spec = targetSpec(goal.target);
  const kinds = steps.map(({ kind }) => kind).join();
  const isOther = steps.some((step) => !('target' in step) || targetSpec(step.target) !== spec);
  const isSplit = new Set(steps.map(({ server }) => server)).size > 1;
  return [
    ...checkSteps(plan, cluster),
    ...(isOther || isSplit || !['create-session,start-session', 'start-session'].includes(kinds)
      ? [broken('form', `the session with ${spec} is created and started once, by one server`)]
      : []),
  ];
}

function gatesNow(state: State, cluster: Cluster, volume: ClusterVolume): string[] {
  return closedGates({ cluster, volume, ...ongoing(state, cluster, volume) }, gatesWithoutSession);
}
