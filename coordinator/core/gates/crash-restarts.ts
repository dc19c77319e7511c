// Whether Mortar starts a brick or self-heal daemon without a request. The command starts all stopped bricks of the volume, so each of them
// must have crashed or run out of space, and be within its limit. The stored plans are the count.
import { dayMs } from '../../../shared/lib/time.ts';
import { includesBrick } from '../../../shared/model/plan/brick-name.ts';
import { isUnderWay, type PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
} from '../cluster/cluster.ts';
import { isOptionDeclared } from '../cluster/declared-options.ts';
import { openPlansFor, plansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import {
  healthCheckOption,
  isStoppedForSpace,
  needsSuspension,
  whyHealWontFit,
} from '../redundancy/health-check.ts';
import { stoppedBricks, whyNoForcedStart, whyNotStartable } from './forced-start.ts';

/** A process that crashes more often has a cause that a restart does not remove. */
export const mostRestartsPerDay = 3;

export type Restart =
  /** No crash is known, or the policy leaves it to operators. */
  | { readonly kind: 'manual' }
  | { readonly kind: 'due' | 'under-way' }
  | { readonly kind: 'held'; readonly why: string };

/** The fatal signal of the brick if it is down, or else that of its self-heal daemon; undefined if neither has crashed. */
export function fatalSignalOf({ seen }: ClusterBrick): number | undefined {
  return seen?.isUp === false ? seen.fatalSignal : seen?.healDaemonSignal;
}

/** Whether it is known that no operator has stopped the process, and that its disk has not failed. */
export function hasEndedItself(member: ClusterBrick): boolean {
  return fatalSignalOf(member) !== undefined || isStoppedForSpace(member);
}

/** Judges the restart of the `members` that are down, or of the self-heal daemons of those that are up. */
export function judgeRestart(
  state: State,
  cluster: Cluster,
  volume: ClusterVolume,
  members: readonly ClusterBrick[],
): Restart {
  if (members.length === 0 || !members.every(hasEndedItself)) return { kind: 'manual' };
  // The preview of an expansion names the bricks that it needs.
  const isAwaited = members.every(isStoppedForSpace) && openPlansFor(state, volume.volume).some(isExpanding);
  if (!isAwaited && !allowsRestarts(state.policies.get(volume.volume.name) ?? state.intent.defaults))
    return { kind: 'manual' };
  return judgeObstacles(state, cluster, volume, members);
}

/** The bricks that do not hold back an expansion, because Mortar starts them when it has begun. */
export function startedForGrowth(state: State, cluster: Cluster, volume: ClusterVolume): ClusterBrick[] {
  const stopped = bricksOf(volume).filter(isStoppedForSpace);
  return stopped.length === 0 || judgeObstacles(state, cluster, volume, stopped).kind === 'held'
    ? []
    : stopped;
}

function judgeObstacles(
  state: State,
  cluster: Cluster,
  volume: ClusterVolume,
  members: readonly ClusterBrick[],
): Restart {
  const recent = plansFor(state, volume.volume).filter(
    ({ status, endedAt, startedAt }) =>
      status !== 'proposed' && Math.abs(cluster.now - (endedAt ?? startedAt ?? 0)) < dayMs,
  );
  const startsOf = (member: ClusterBrick) => recent.filter((record) => starts(record, volume, member));
  if (members.flatMap(startsOf).some(({ status }) => isUnderWay(status))) return { kind: 'under-way' };
  const others = stoppedBricks(volume).filter((member) => !members.includes(member));
  const [why = whyNotNow(state, cluster, volume)] = [
    ...members.flatMap(
      (member) =>
        whyGivenUp(startsOf(member)) ?? (member.isUp ? [] : (whyNotStartable(volume, member) ?? [])),
    ),
    ...others.flatMap((member) => {
      const also = `that would also start ${brickSpec(member.brick)}`;
      if (!hasEndedItself(member)) return `${also}, which may have been stopped on purpose`;
      return whyGivenUp(startsOf(member)) === null ? [] : `${also}, which is no longer restarted`;
    }),
  ];
  return why === null ? { kind: 'due' } : { kind: 'held', why };
}

function isExpanding({ status, plan }: PlanRecord): boolean {
  return status === 'running' && plan.goal.kind === 'grow';
}

function allowsRestarts({ mode, restart }: Policy): boolean {
  return restart.crashed === 'on' ? mode !== 'off' : restart.crashed === 'auto' && mode === 'auto';
}

/** Whether the plan is a repair that starts the brick if it is down, or else its self-heal daemon. */
function starts(
  { plan: { goal, steps } }: PlanRecord,
  { volume }: ClusterVolume,
  member: ClusterBrick,
): boolean {
  const isOfDaemon = goal.kind === 'repair' && goal.code === 'heal-daemon-down';
  return steps.some(
    (step) =>
      step.kind === 'force-start' &&
      step.volumeId === volume.id &&
      (member.isUp
        ? isOfDaemon && step.server === member.server?.name
        : includesBrick(step.bricks, member.brick)),
  );
}

function whyGivenUp(records: readonly PlanRecord[]): string | null {
  const ended = records.find(({ status, cancelledBy }) => status === 'failed' || cancelledBy != null);
  if (ended !== undefined)
    return `${ended.plan.id} ${ended.status === 'failed' ? 'has failed' : 'was cancelled'}`;
  const made = records.filter(
    ({ approvedBy, steps }) => approvedBy === 'policy' && steps.some(({ attempts }) => attempts > 0),
  );
  return made.length < mostRestartsPerDay
    ? null
    : `the limit of ${mostRestartsPerDay} restarts a day is reached`;
}

function whyNotNow(state: State, cluster: Cluster, volume: ClusterVolume): string | null {
  const { intent } = state;
  if (intent.isFrozen) return 'the cluster is frozen';
  if (intent.maintenance !== undefined) return `${intent.maintenance.server} is in maintenance`;
  if (isOptionDeclared(state, volume.volume.name, healthCheckOption) && needsSuspension(volume))
    return `${healthCheckOption} is declared, so Mortar cannot suspend the check`;
  return whyNoForcedStart(cluster, volume) ?? whyHealWontFit(volume);
}
