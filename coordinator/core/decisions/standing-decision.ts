// Lets a decision that changes nothing stand for a moment in a large cluster. A volume can wait for days, for an approval or a free slot,
// and each new decision reads all servers and slots. Whatever starts, replaces or ends a plan is decided from the newest reports.
import { isSameJson } from '../../../shared/lib/same-json.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { GrowthConclusion, StandingDecision } from '../cluster/conclusion.ts';
import { allMembersAmong } from '../cluster/members.ts';
import type { State } from '../cluster/state.ts';
import { plansFor } from '../growth/past-growths.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { decideEvaluated } from './decide-growth.ts';
import { answerAlone, askAbout } from './volume-questions.ts';

/** With fewer servers, deciding at every activation is cheap enough. */
const leastServers = 50;

/** The cost of a decision grows with the servers, so its share of the time stays about the same. */
const standsPerServerMs = 5;
const longestStandMs = 5_000;

interface Concluded {
  readonly conclusion: GrowthConclusion;
  /** For the next activation; missing if that must decide again. */
  readonly standing?: StandingDecision;
}

/** The conclusion about `volume` of `cluster`, which is the view of `state`: the standing one, or a new one. */
export function decideUnlessStanding(state: State, cluster: Cluster, volume: ClusterVolume): Concluded {
  const { now } = cluster;
  const { id } = volume.volume;
  const own = askAbout(state, volume, now);
  const servers = allMembersAmong(cluster.servers).length;
  if (servers < leastServers || answerAlone(own) !== null)
    return { conclusion: decideEvaluated(own, cluster, false) };

  const inputs = [
    own.crossings,
    own.policy,
    state.intent,
    state.declaration,
    state.shares,
    plansFor(state, volume.volume),
    runningPlans(state).map(({ plan }) => plan.id),
  ];
  const before = state.standingDecisions?.get(id);
  if (before !== undefined && isCurrent(before, now) && isSameJson(before.inputs, inputs))
    return { conclusion: before.conclusion, standing: before };

  const decided = decideEvaluated(own, cluster, false);
  if (changesPlans(decided, state)) return { conclusion: decided };
  const until = now + Math.min(longestStandMs, servers * standsPerServerMs);
  const conclusion = { ...decided, wakeAt: Math.min(decided.wakeAt ?? until, until) };
  return { conclusion, standing: { conclusion, decidedAt: now, inputs } };
}

/** A decision from the future was made before the clock was set back. */
function isCurrent({ decidedAt, conclusion }: StandingDecision, now: number): boolean {
  return decidedAt <= now && now < conclusion.wakeAt;
}

function changesPlans({ plan, isAuto, changed }: GrowthConclusion, { plans }: State): boolean {
  return changed !== null || (plan !== null && (isAuto || !plans.has(plan.id)));
}
