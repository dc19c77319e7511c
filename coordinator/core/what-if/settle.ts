// Activates the core repeatedly at one moment until it has nothing more to do. Its orders are carried out at once, and proposals are
// approved after the configured wait.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { slotPathOf } from '../../../shared/model/plan/brick-name.ts';
import { concerns } from '../../../shared/model/plan/goal.ts';
import { isUnderWay, type Plan, type PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Decision } from '../../../shared/model/policy/decision.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { approvePlan } from '../decisions/approve-plan.ts';
import { advancePlan } from '../execution/advance-plan.ts';
import { bricksToAdd } from '../plans/plan-validity.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { crossingsOf, decide } from '../reconcile.ts';
import { viewCluster } from '../view/view-cluster.ts';
import { obeyExpansion, obeyOrder } from './obey-order.ts';
import { concludeQuietly, type Seen } from './quiet-hour.ts';
import type { SyntheticPool } from './synthetic-pool.ts';
import { type Memory, stateOf } from './synthetic-state.ts';

/** Far more than the steps of all plans at one moment; the next moment continues where this one ends. */
const mostTurns = 20_000;

export interface Settled {
  readonly memory: Memory;
  /** One for each volume, from the last activation. */
  readonly decisions: readonly Decision[];
  /** Plans that ended now, in order. */
  readonly ended: readonly PlanRecord[];
  /** For the next call. */
  readonly seen: Seen | null;
}

/** Activates the core on `pool` at `now` (ms since 1970) until nothing changes. `lastSeen` is from the previous call. */
export function settle(
  pool: SyntheticPool,
  before: Memory,
  now: number,
  lastSeen: Seen | null = null,
): Settled {
  const quiet = lastSeen && concludeQuietly(pool, lastSeen, before, now);
  if (lastSeen !== null && quiet !== null) {
    const memory = { ...before, ...crossingsOf(before, lastSeen.cluster, quiet) };
    return { memory, decisions: quiet.map(({ decision }) => decision), ended: [], seen: lastSeen };
  }
  const look = createLook(pool, now);
  let memory = before;
  let decisions: readonly Decision[] = [];
  const ended: PlanRecord[] = [];
  for (let turn = 0; turn < mostTurns; turn += 1) {
    const { state, cluster } = look(memory);
    const result = decide(state, cluster, Infinity);
    decisions = result.conclusions.map(({ decision }) => decision);
    const plans = new Map(memory.plans);
    for (const record of result.plans) {
      plans.set(record.plan.id, record);
      if (record.status === 'done' || record.status === 'failed') ended.push(record);
    }
    const outcomes = new Map(memory.outcomes);
    for (const order of result.orders) outcomes.set(order.id, obeyOrder(pool, order, now));
    const { crossedSince, emergencySince } = result;
    memory = carryOn(pool, { ...memory, plans, outcomes, crossedSince, emergencySince }, look, ended);
    let approved = approveDue(pool, memory, look);
    // The core changes nothing when it is applied to its own result.
    if (result.orders.length === 0 && approved === null) break;
    // Proposals that are still valid follow each other. New decisions about all volumes after each would make the time quadratic.
    while (approved !== null) {
      memory = carryOn(pool, approved, look, ended);
      approved = approveDue(pool, memory, look);
    }
  }
  return { memory: withoutOldOutcomes(memory), decisions, ended, seen: look(memory) };
}

/** The pool as the core sees it. */
type Look = (memory: Memory) => Seen;

/** Views `pool` at `now` again only after a change. */
function createLook(pool: SyntheticPool, now: number): Look {
  let seen: Seen | null = null;
  return (memory) => {
    if (seen === null || seen.revision !== pool.revision) {
      const state = stateOf(pool, now, memory);
      seen = { revision: pool.revision, state, cluster: viewCluster(state, now) };
    }
    return { ...seen, state: { ...seen.state, ...memory } };
  };
}

/**
 * Carries out the next steps of the running plan, and adds it to `ended` after the last one. Other conclusions of the core matter only then,
 * and would take most of the time of a large cluster.
 */
function carryOn(pool: SyntheticPool, before: Memory, look: Look, ended: PlanRecord[]): Memory {
  let memory = before;
  for (let turn = 0; turn < mostTurns; turn += 1) {
    const [running] = runningPlans(memory);
    if (running === undefined) break;
    const { state, cluster } = look(memory);
    const { now } = cluster;
    const advance = advancePlan(state, cluster, running, now);
    const { record, orders } = advance;
    if (record.status === 'done') {
      ended.push(record);
      memory = withPlan(memory, record);
      continue;
    }
    // The core itself lets a plan wait or fail.
    if (orders.length === 0) break;
    const expanded = obeyExpansion(pool, advance, now);
    if (expanded !== null) {
      memory = withPlan(memory, expanded);
      continue;
    }
    const outcomes = new Map(memory.outcomes);
    for (const order of orders) outcomes.set(order.id, obeyOrder(pool, order, now));
    memory = { ...withPlan(memory, record), outcomes };
  }
  return memory;
}

function withPlan(memory: Memory, record: PlanRecord): Memory {
  return { ...memory, plans: new Map(memory.plans).set(record.plan.id, record) };
}

/** Outcomes belong to orders in flight, so without a running plan they are not needed. */
function withoutOldOutcomes(memory: Memory): Memory {
  return isAtRest(memory) ? { ...memory, outcomes: new Map() } : memory;
}

/** Whether no plan is in progress. */
function isAtRest({ plans }: Memory): boolean {
  return !plans.values().some(({ status }) => isUnderWay(status));
}

/**
 * Approves the proposals that have waited long enough, up to the first that cannot be finished at once. Returns null if none was approved.
 * Expansions without a common disk do not affect each other, so one view of the cluster serves all of them. A new view after each would make
 * the time quadratic.
 */
function approveDue(pool: SyntheticPool, before: Memory, look: Look): Memory | null {
  // The next plan must be valid together with those that are running.
  if (!isAtRest(before)) return null;
  const proposals = [...before.plans.values()].filter(({ status }) => status === 'proposed');
  if (proposals.length === 0) return null;
  const { state, cluster } = look(before);
  const { now } = cluster;
  const due = proposals.filter(({ plan }) => plan.writtenAt + pool.described.approvalMs <= now);
  let memory: Memory | null = null;
  const changed = new Set<string>();
  for (const { plan } of sortedByText(due, (record) => record.plan.id)) {
    const isExpansion = plan.goal.kind === 'grow';
    const disks = disksOf(plan, cluster);
    if (memory !== null && (!isExpansion || disks.some((disk) => changed.has(disk)))) break;
    const change = approvePlan(state, { id: plan.id, hash: plan.hash, who: 'an operator' }, now, cluster);
    if (!change.ok) continue;
    const started = { ...state, ...withPlan(state, change.record) };
    const expanded = isExpansion
      ? obeyExpansion(pool, advancePlan(started, cluster, change.record, now), now)
      : null;
    const record = expanded ?? change.record;
    memory = withPlan(memory ?? before, record);
    for (const disk of disks) changed.add(disk);
    if (record.steps.some(({ status }) => status !== 'done')) break;
  }
  return memory;
}

/** The disks of the plan's volume and of its new bricks, as HOST:PATH. */
function disksOf(plan: Plan, cluster: Cluster): string[] {
  const own = cluster.volumes.find(({ volume }) => concerns(plan.goal, volume.id))?.volume.bricks ?? [];
  return [...own, ...bricksToAdd(plan)].map(({ host, path }) => `${host}:${slotPathOf(path)}`);
}
