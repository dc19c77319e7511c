// Copies all changes of a volume to a volume of another cluster, with geo-replication of GlusterFS. Also adds new servers to a session, and
// starts a stopped one.

import type { PlanRequestOf } from '../../../shared/model/plan/goal.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { targetSpec } from '../../../shared/model/report/replication.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { sessionsOf } from '../cluster/volume-sessions.ts';
import { gatesWithoutSession } from '../execution/rules/session-rules.ts';
import { closedGates } from '../gates/volume-gates.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, NotFound, PlanFor, Preview } from '../plans/goal-rule.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { creatorOf, sessionSteps, whyOntoItself } from '../plans/session-steps.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';
import { poolOf } from '../pool/pool.ts';
import { gateInputOf, obstacleOfVolume, previewOfVolume, whyAmbiguous } from './rule-parts.ts';

export const geoReplicateGoal: GoalRule<'geo-replicate'> = {
  preview: previewOfVolume((context, request) => whyAmbiguous(context) ?? preview(context, request)),

  whyNotNow: obstacleOfVolume(
    (context, { plan }) => whyOntoItself(context, plan.goal.target) ?? gatesNow(context)[0],
  ),

  check: checkSession,
};

function preview(context: VolumeContext, request: PlanRequestOf<'geo-replicate'>): Preview | NotFound {
  const { state, cluster, volume } = context;
  const { volume: name, target, from } = request;
  if (from !== null && !poolOf(cluster, volume).some((member) => member.name === from))
    return { notFound: `${from} is not in the pool of ${name}` };
  const itself = whyOntoItself(context, target);
  if (itself !== null) return answerWithoutPlan({ volume: name, kind: 'blocked', what: itself });
  const spec = targetSpec(target);
  const steps = stepsFor(context, request);
  if (steps.length === 0) {
    const what = `${name} is already geo-replicated to ${spec}`;
    return answerWithoutPlan({ volume: name, kind: 'nothing-to-do', what });
  }
  const goal = { kind: 'geo-replicate', volume: name, volumeId: volume.volume.id, target } as const;
  const login = `${target.user}@${target.host}`;
  const reasons = steps.some(({ kind }) => kind === 'create-session')
    ? [
        `root on ${steps[0]?.server} must be able to log in to ${login} without a password. To set this up, run there before you approve the plan: ssh-copy-id ${login}`,
        `${steps[0]?.server} mounts the other volume once to check it, so that volume must allow its address`,
      ]
    : [`the geo-replication to ${spec} is stopped`];
  const notes = { reasons, before: spaceNow(volume) };
  const plan = proposedBefore(state, writePlan(state, cluster, goal, steps, notes));
  const may = `${name} can be geo-replicated to ${spec}`;
  const mustNot = `the geo-replication of ${name} cannot be set up now`;
  return answerWithPlan(plan, may, mustNot, gatesNow(context), checkSession(plan, cluster));
}

function stepsFor(
  { cluster, volume }: VolumeContext,
  { target, from }: PlanRequestOf<'geo-replicate'>,
): Step[] {
  const replica = sessionsOf(volume).find((each) => each.target === targetSpec(target));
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
  const isWhole =
    ['create-session,start-session', 'start-session'].includes(kinds) &&
    steps.every(
      (step) => 'target' in step && targetSpec(step.target) === spec && step.server === steps[0]?.server,
    );
  const sentence = `the session with ${spec} is created and started once, by one server`;
  return [...checkSteps(plan, cluster), ...brokenIf(!isWhole, 'form', sentence)];
}

function gatesNow(context: VolumeContext): string[] {
  return closedGates(gateInputOf(context), gatesWithoutSession);
}
