// The coordinator's memory between activations: what it has heard, what is stored, and what the last activation has left for the next.

import type { Order, Outcome } from '../../shared/model/plan/order.ts';
import { mostSteps } from '../../shared/model/plan/plan.ts';
import type { Share } from '../../shared/model/share/share.ts';
import type { ShareIntents } from '../../shared/model/share/share-intents.ts';
import { type Chore, subjectOf } from '../core/cluster/chore.ts';
import { withRecords } from '../core/cluster/plan-index.ts';
import { withScrubs } from '../core/cluster/scrubs.ts';
import type { CarriedOver, Reconciliation, State } from '../core/cluster/state.ts';
import { endedPlansInMemory, type StoreChange } from '../store/store.ts';
import { createHeardState, type HeardBefore } from './heard-state.ts';

/** The number of outcomes in memory: enough for all steps of the running plan and many earlier ones. */
const outcomesKept = 2 * mostSteps;

export type LiveState = ReturnType<typeof createLiveState>;

/** Mutes and members are not part of this state, so a change of them cannot be applied here. */
export type LiveChange = Omit<StoreChange, 'mutes' | 'membership'>;

/** The same list each time, because views are cached by their parts. */
const noShares: readonly Share[] = [];

type Stored = 'epoch' | 'policies' | 'intent' | 'declaration' | 'configurations' | 'plans' | 'outcomes';

interface Loaded extends Pick<State, Stored | 'providedDisks' | 'scrubs' | 'knownVolumes'> {
  /** Orders of an earlier process without a known end. */
  outbox: readonly Order[];
  sharing?: ShareIntents;
}

interface Start extends Loaded, HeardBefore {
  /** Since when the clock has not been set. */
  steadySince: () => number;
  /** Use of subvolumes, recently dropped messages, notification targets and the condition of this process, queried for each view. */
  histories: () => State['histories'];
  dropped: () => State['dropped'];
  notified: () => State['notified'];
  own: () => State['own'];
  /** The disk provider, if there is one. */
  supply?: () => State['diskSupply'];
}

/** A memory that starts with the data of the store. */
export function createLiveState(start: Start) {
  const { heard, awaitReports, ...hearing } = createHeardState(start);
  let { policies, knownVolumes, orders, outcomes } = ownMaps(start);
  let { epoch, plans, intent, declaration, sharing, configurations, providedDisks, scrubs } = start;
  let carried = carriedOver({});

  function forgetOldPlans(): void {
    if (plans.size <= endedPlansInMemory) return;
    const ended = [...plans.values()].filter(({ endedAt }) => endedAt !== null);
    ended.sort((a, b) => b.plan.writtenAt - a.plan.writtenAt);
    const old = new Set(ended.slice(endedPlansInMemory));
    if (old.size > 0) plans = new Map([...plans].filter(([, record]) => !old.has(record)));
  }

  /** Only the newest order of each step in unfinished plans is needed. */
  function forgetOldOrders(): void {
    for (const { id, plan, stepIndex } of orders.values()) {
      const record = plans.get(plan);
      if (record?.endedAt !== null || record.steps[stepIndex]?.orderId !== id) orders.delete(id);
    }
  }

  /** Applies a change after it was saved. Plans, configurations and disks get new maps, so that a comparison of references shows the change. */
  function apply({ plans: records = [], configurations: changed = [], ...change }: LiveChange): void {
    plans = withRecords(plans, records);
    if (records.length > 0) forgetOldPlans();
    for (const order of change.orders ?? []) orders.set(order.id, order);
    for (const { name } of change.ended ?? []) policies.delete(name);
    for (const { volume, policy } of change.policies ?? []) {
      if (policy === null) policies.delete(volume);
      else policies.set(volume, policy);
    }
    for (const { name, known } of change.volumes ?? []) {
      if (known === null) knownVolumes.delete(name);
      else knownVolumes.set(name, known);
    }
    for (const disk of change.providedDisks ?? [])
      providedDisks = new Map(providedDisks).set(disk.name, disk);
    if (changed.length > 0)
      configurations = new Map([...configurations, ...changed.map((each) => [each.server, each] as const)]);
    intent = change.intent ?? intent;
    declaration = change.declaration ?? declaration;
    sharing = change.sharing ?? sharing;
    scrubs = withScrubs(scrubs, change.scrubs ?? []);
  }

  /** The current input of the core. */
  const view = (): State => ({
    epoch,
    steadySince: start.steadySince(),
    ...heard,
    policies,
    intent,
    declaration,
    shares: sharing?.shares ?? noShares,
    shareChanges: sharing?.changes,
    configurations,
    plans,
    orders,
    outcomes,
    ...carried,
    histories: start.histories(),
    dropped: start.dropped(),
    notified: start.notified(),
    own: start.own(),
    providedDisks,
    scrubs,
    knownVolumes,
    diskSupply: start.supply?.(),
  });

  return {
    view,
    /** The same for work with pauses: it has copies of the maps that are changed in place. */
    snapshot: (): State => ({
      ...view(),
      servers: new Map(heard.servers),
      views: new Map(heard.views),
      loads: new Map(heard.loads),
      returnedRuns: new Map(heard.returnedRuns),
      ...ownMaps({ policies, knownVolumes, outcomes, outbox: [...orders.values()] }),
    }),
    ...hearing,
    /** Replaces what is stored, after another coordinator has changed it. */
    load(loaded: Loaded): void {
      ({ policies, knownVolumes, orders, outcomes } = ownMaps(loaded));
      ({ epoch, plans, intent, declaration, sharing, configurations, providedDisks, scrubs } = loaded);
    },
    /** Begins again as after a restart, but a filling volume does not wait for its hold time twice. */
    takeOver(): void {
      awaitReports();
      carried = carriedOver({ crossedSince: carried.crossedSince, emergencySince: carried.emergencySince });
    },
    takeOutcome(outcome: Outcome): void {
      orders.delete(outcome.orderId);
      outcomes.set(outcome.orderId, outcome);
      for (const oldest of outcomes.keys()) {
        if (outcomes.size <= outcomesKept) break;
        outcomes.delete(oldest);
      }
    },
    takeChore(chore: Chore): void {
      carried = { ...carried, chores: new Map(carried.chores).set(subjectOf(chore.order.step), chore) };
    },
    apply,
    setEpoch(value: number): void {
      epoch = value;
    },
    /** Applies the result of an activation after it was saved. */
    adopt(reconciliation: Reconciliation): void {
      apply(reconciliation);
      if (reconciliation.plans.length > 0) forgetOldOrders();
      intent = reconciliation.followed?.intent ?? intent;
      carried = carriedOver(reconciliation);
    },
  };
}

/** Copies of the maps that are changed in place. */
function ownMaps({
  policies,
  knownVolumes,
  outbox,
  outcomes,
}: Pick<Loaded, 'policies' | 'knownVolumes' | 'outbox' | 'outcomes'>) {
  const orders = new Map(outbox.map((order) => [order.id, order]));
  return {
    policies: new Map(policies),
    knownVolumes: new Map(knownVolumes),
    orders,
    outcomes: new Map(outcomes),
  };
}

function carriedOver(from: Partial<CarriedOver>): Required<CarriedOver> {
  return {
    behindSince: from.behindSince ?? new Map(),
    crossedSince: from.crossedSince ?? new Map(),
    emergencySince: from.emergencySince ?? new Map(),
    volumeTurns: from.volumeTurns ?? new Map(),
    declaredTurns: from.declaredTurns ?? new Map(),
    repairTurns: from.repairTurns ?? new Map(),
    findings: from.findings ?? [],
    chores: from.chores ?? new Map(),
    missingSince: from.missingSince ?? {},
    unfilledSince: from.unfilledSince ?? {},
    rebuildingSince: from.rebuildingSince ?? {},
    cutOffSince: from.cutOffSince ?? {},
  };
}
