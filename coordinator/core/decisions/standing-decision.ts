// Lets a decision that changes nothing stand for a moment in a large cluster. A volume can wait for days, for an approval or a free slot,
// and each new decision reads all servers and slots. Whatever starts, replaces or ends a plan is decided from the newest reports.
import { isSameJson } from '../../../shared/lib/same-json.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { GrowthConclusion, StandingDecision } from '../cluster/conclusion.ts';
import { allMembersAmong } from '../cluster/members.ts';
import { plansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { decideEvaluated } from './decide-growth.ts';
import type { VolumeQuestion } from './question.ts';
import { answerAlone } from './volume-questions.ts';

/** With fewer servers, deciding at every activation is cheap enough. */
const leastServers = 50;

/** The cost of a decision grows with the servers, so its share of the time stays about the same. */
const standsPerServerMs = 5;
const longestStandMs = 5_000;

/** An activation renews at most this many decisions that have run out. With more volumes below their threshold, they take turns. */
const mostRenewed = 10;

interface Concluded {
  readonly conclusion: GrowthConclusion;
  /** For the next activation; missing if that must decide again. */
  readonly standing?: StandingDecision;
}

/** The decisions of `state` that may be repeated at `now`. One from the future was made before the clock was set back. */
export function stillStanding(
  { standingDecisions }: State,
  now: number,
): ReadonlyMap<VolumeId, StandingDecision> {
  const past = [...(standingDecisions ?? [])].filter(([, { decidedAt }]) => decidedAt <= now);
  const inTurn = past.sort(([, a], [, b]) => a.conclusion.wakeAt - b.conclusion.wakeAt);
  return new Map(inTurn.filter(([, { conclusion }], turn) => turn >= mostRenewed || now < conclusion.wakeAt));
}

/** The conclusion about a volume of `cluster`: the one from `before` if its inputs are the same, or a new one. */
export function decideUnlessStanding(
  own: VolumeQuestion,
  cluster: Cluster,
  before?: StandingDecision,
): Concluded {
  const { state, volume, now } = own;
  const standMs = standMsIn(state, cluster);
  if (standMs === 0 || answerAlone(own) !== null) return { conclusion: decideEvaluated(own, cluster, false) };

  const inputs = [
    own.crossings,
    own.policy,
    state.intent,
    state.declaration,
    state.shares,
    plansFor(state, volume.volume),
    runningPlans(state).map(({ plan }) => plan.id),
  ];
  if (before !== undefined && isSameJson(before.inputs, inputs))
    return { conclusion: before.conclusion, standing: before };

  const decided = decideEvaluated(own, cluster, false);
  if (changesPlans(decided, state)) return { conclusion: decided };
  const until = now + standMs;
  const conclusion = { ...decided, wakeAt: Math.min(decided.wakeAt ?? until, until) };
  return { conclusion, standing: { conclusion, decidedAt: now, inputs } };
}

function standMsIn({ crossedSince }: State, cluster: Cluster): number {
  if (crossedSince.size > mostRenewed) return longestStandMs;
  const servers = allMembersAmong(cluster.servers).length;
  return servers < leastServers ? 0 : Math.min(longestStandMs, servers * standsPerServerMs);
}

function changesPlans({ plan, isAuto, changed }: GrowthConclusion, { plans }: State): boolean {
  return changed !== null || (plan !== null && (isAuto || !plans.has(plan.id)));
}
