// The coordinator's whole decision logic as one pure function: it builds the view, advances running plans, starts pending work of the
// declaration, decides for each volume, and lists the findings. It never acts; the loop saves the result and then sends the orders. Applied
// to its own result it changes nothing once all volumes have had their turn, so a quiet cluster stays quiet.

import { sortedByText } from '../../shared/lib/compare-text.ts';
import type { VolumeName } from '../../shared/model/names.ts';
import type { Order } from '../../shared/model/plan/order.ts';
import { isUnderWay, type PlanRecord } from '../../shared/model/plan/plan.ts';
import { noShares } from '../../shared/model/share/share-intents.ts';
import { choresToSend, orderChores } from './chores/order-chores.ts';
import { followCutOff } from './clients/cut-off-clients.ts';
import { followMissing } from './cluster/brick-up.ts';
import type { Cluster } from './cluster/cluster.ts';
import type { GrowthConclusion } from './cluster/conclusion.ts';
import { withRecords } from './cluster/plan-index.ts';
import { quietServers } from './cluster/quiet-servers.ts';
import { withScrubs } from './cluster/scrubs.ts';
import type { Reconciliation, State } from './cluster/state.ts';
import { isAnyGlusterdOnline } from './cluster/unknown-volumes.ts';
import { compileBundles } from './configuration/compile-bundles.ts';
import { followRetired } from './configuration/follow-retired.ts';
import { behindSince, pendingBundles } from './configuration/pending-bundles.ts';
import { endObsoleteProposals } from './decisions/approve-plan.ts';
import { decideRepairs } from './decisions/decide-repairs.ts';
import { decideVolumes, yieldsToEmergency } from './decisions/decide-volumes.ts';
import { restoreHealthCheck } from './decisions/restore-health-check.ts';
import { type AppliedDeclaration, applyDeclaration } from './declared/apply-declaration.ts';
import { followSteps } from './declared/follow-steps.ts';
import { followVolumes, withoutVolumes } from './declared/follow-volumes.ts';
import { settleShares } from './declared/share-work.ts';
import { advancePlan } from './execution/advance-plan.ts';
import { isChangingPool, plansInTurn } from './execution/concurrent-plans.ts';
import { ordersToSend, unreadOutUntil } from './execution/orders-to-send.ts';
import { followRebuilds } from './gates/follow-rebuilds.ts';
import { advanceRepair, isRepair, needsCurrentFindings } from './goals/repairs/advance-repair.ts';
import { isEmergency, judgeLevel } from './growth/level.ts';
import { collectFindings } from './health/collect-findings.ts';
import { followMaintenance } from './maintenance/follow-maintenance.ts';
import { policyOf } from './plans/policy-of.ts';
import { runningPlans } from './plans/stored-plans.ts';
import { followUnfilled } from './redundancy/unfilled-bricks.ts';
import { followScrubs } from './scrubs/follow-scrubs.ts';
import { freshUntil } from './view/server-online.ts';
import { viewCluster } from './view/view-cluster.ts';

/** The part of an activation that changes the pool. */
interface Decided
  extends Pick<
    Reconciliation,
    'plans' | 'orders' | 'crossedSince' | 'emergencySince' | 'volumeTurns' | 'declaredTurns' | 'repairTurns'
  > {
  /** `state` with these plans and orders. */
  readonly current: State;
  /** One for each volume. */
  readonly conclusions: readonly GrowthConclusion[];
  readonly waiting: AppliedDeclaration['waiting'];
  /** What the maintenance mode of servers has become, as a message; null if it has not changed. */
  readonly message: string | null;
  readonly wakes: readonly (number | null)[];
}

/** The conclusions from `state` at `now` (ms since 1970, the coordinator's clock). */
export function reconcile(before: State, now: number): Reconciliation {
  const view = viewCluster(before, now);
  const { volumes, ended } = followVolumes(before, view);
  const stored = withoutVolumes(before, ended);
  const cluster = stored === before ? view : viewCluster(stored, now);
  const scrubs = followScrubs(stored, cluster);
  const state = scrubs.length === 0 ? stored : { ...stored, scrubs: withScrubs(stored.scrubs, scrubs) };
  const chores = orderChores(state, cluster);
  const findings = needsCurrentFindings(state)
    ? collectFindings(state, cluster, [], [])
    : (state.findings ?? []);
  const { current, conclusions, waiting, message, wakes, ...changes } = decide(
    { ...state, chores, findings },
    cluster,
  );
  const sharing =
    settleShares(current, cluster) ??
    (stored.shares === before.shares
      ? undefined
      : { shares: [...stored.shares], changes: stored.shareChanges ?? noShares.changes });
  const intent = followRetired({ ...state, intent: current.intent }, cluster, changes.plans);
  const configured = { ...state, intent };
  const configurations = compileBundles(configured, cluster);
  const behind = behindSince(state.behindSince, configurations, cluster);
  return {
    ...changes,
    findings: collectFindings(
      intent === current.intent ? current : { ...current, intent },
      cluster,
      conclusions,
      waiting,
    ),
    decisions: conclusions.map((conclusion) => conclusion.decision),
    chores,
    ordersToSend: [...ordersToSend(current), ...choresToSend(current, now, cluster)],
    configurations: configurations.filter((each) => state.configurations.get(each.server) !== each),
    bundles: pendingBundles(configured, cluster, configurations, behind),
    behindSince: behind,
    missingSince: followMissing(state.missingSince, cluster),
    unfilledSince: followUnfilled(state.unfilledSince ?? {}, cluster),
    rebuildingSince: followRebuilds(state.rebuildingSince ?? {}, cluster),
    cutOffSince: followCutOff(state.cutOffSince ?? {}, cluster),
    ...(current.declaration &&
      current.declaration !== before.declaration && { declaration: current.declaration }),
    ...(sharing === undefined ? {} : { sharing }),
    ...(scrubs.length > 0 && { scrubs }),
    ...(volumes.length > 0 && { volumes }),
    ...(ended.length > 0 && { ended }),
    ...(intent === state.intent ? {} : { followed: { intent, message } }),
    wakeAt: earliest([...wakes, staleAt(cluster)]),
  };
}

/**
 * Only the decisions, plans and orders of `reconcile`, for simulations: findings and configurations take most of its time. `cluster` is the view
 * of `state`, and `mostTurns` the number of volumes that may be planned.
 */
export function decide(state: State, cluster: Cluster, mostTurns?: number): Decided {
  const { now } = cluster;
  const { plans } = state;
  const known = new Map(state.orders);
  const { intent, message, wakeAt } = followMaintenance(state, cluster);
  const emergencySince = lastingEmergencies(state, cluster);
  let current: State = { ...state, intent, orders: known, emergencySince };
  const adopt = (...records: readonly PlanRecord[]): void => {
    current = { ...current, plans: withRecords(current.plans, records) };
  };
  const orders: Order[] = [];
  const wakes: (number | null)[] = [wakeAt];

  const unreadUntil = unreadOutUntil(state, now);
  wakes.push(unreadUntil);
  const advance = (): void => {
    if (unreadUntil !== null || quietServers(cluster).length > 0) return;
    for (const record of plansInTurn(current, cluster)) {
      const next = isRepair(record)
        ? advanceRepair(current, cluster, record)
        : advancePlan(current, cluster, record, now);
      adopt(next.record);
      current = {
        ...current,
        declaration: current.declaration && followSteps(current.declaration, record, next.record, cluster),
      };
      orders.push(...next.orders);
      for (const order of next.orders) known.set(order.id, order);
      wakes.push(next.wakeAt);
      if (isUnderWay(next.record.status) && isChangingPool(current, cluster, next.record)) return;
    }
  };

  if (isAnyGlusterdOnline(cluster)) adopt(...endObsoleteProposals(state, cluster, now));
  advance();
  const restoring = restoreHealthCheck(current, cluster);
  if (restoring !== null) {
    adopt(restoring);
    advance();
  }
  const declared = applyDeclaration(current, cluster);
  wakes.push(declared.wakeAt);
  if (declared.record !== null && !yieldsToEmergency(current, cluster, declared.record.plan)) {
    adopt(declared.record);
    advance();
  }
  const runningBefore = runningPlans(current).length;
  const { conclusions, ...decided } = decideVolumes(current, cluster, mostTurns);
  current = { ...current, plans: decided.plans };
  wakes.push(decided.wakeAt, ...conclusions.map((conclusion) => conclusion.wakeAt));
  if (runningPlans(current).length > runningBefore) advance();
  // Its first order follows in the next activation, which checks the cause with the newest findings.
  const repairs = decideRepairs(current, cluster);
  if (repairs.record !== null) adopt(repairs.record);

  const changed =
    current.plans === plans
      ? []
      : [...current.plans.values()].filter((record) => plans.get(record.plan.id) !== record);
  return {
    current,
    conclusions,
    volumeTurns: decided.turns,
    declaredTurns: declared.turns,
    repairTurns: repairs.turns,
    waiting: declared.waiting,
    message,
    wakes,
    orders,
    plans: sortedByText(changed, (record) => record.plan.id),
    ...crossingsOf(state, cluster, conclusions),
  };
}

/** The emergencies that the policies in force still confirm. A changed policy may have ended one since the last activation. */
function lastingEmergencies(state: State, { volumes }: Cluster): State['emergencySince'] {
  const lasting = new Map(state.emergencySince);
  for (const volume of volumes.filter(({ volume: { name } }) => lasting.has(name))) {
    const policy = policyOf(state, volume.volume.name);
    if (isEmergency(volume, judgeLevel(volume, policy), policy) === false) lasting.delete(volume.volume.name);
  }
  return lasting;
}

/** Since when each volume is below its thresholds. While no server that knows the volumes is online, the others stay. */
export function crossingsOf(
  before: Pick<State, 'crossedSince' | 'emergencySince'>,
  cluster: Cluster,
  conclusions: readonly GrowthConclusion[],
): Pick<State, 'crossedSince' | 'emergencySince'> {
  const isSeen = isAnyGlusterdOnline(cluster);
  const follow = (key: 'crossedSince' | 'emergencySince') => {
    const crossings = new Map<VolumeName, number>(isSeen ? [] : before[key]);
    for (const { decision, [key]: since } of conclusions) {
      if (since === null) crossings.delete(decision.volume);
      else crossings.set(decision.volume, since);
    }
    return new Map(sortedByText(crossings, ([volume]) => volume));
  };
  return { crossedSince: follow('crossedSince'), emergencySince: follow('emergencySince') };
}

/** When the first online server becomes stale unless it sends a message; null if none is online. */
function staleAt({ servers }: Cluster): number | null {
  const until = freshUntil(servers);
  return Number.isFinite(until) ? until + 1 : null;
}

function earliest(times: readonly (number | null)[]): number | null {
  const known = times.filter((time) => time !== null);
  return known.length === 0 ? null : Math.min(...known);
}
