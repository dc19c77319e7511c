// The coordinator's memory between activations: the newest report and beat of each server, policies, plans, outcomes. It only accepts
// messages and rejects those that are older than its data. The core draws all conclusions.

import type { View } from '../../shared/model/mesh/view.ts';
import type { ServerName } from '../../shared/model/names.ts';
import type { Order, Outcome } from '../../shared/model/plan/order.ts';
import { mostSteps } from '../../shared/model/plan/plan.ts';
import type { Beat, Report } from '../../shared/model/report/report.ts';
import type { Share } from '../../shared/model/share/share.ts';
import type { ShareIntents } from '../../shared/model/share/share-intents.ts';
import { type Chore, subjectOf } from '../core/cluster/chore.ts';
import type { ServerState } from '../core/cluster/cluster.ts';
import { withLoad } from '../core/cluster/host-load.ts';
import { withRecords } from '../core/cluster/plan-index.ts';
import { mergeView, type SeenView } from '../core/cluster/seen-view.ts';
import { type CarriedOver, type Reconciliation, returnWindowMs, type State } from '../core/cluster/state.ts';
import { endedPlansInMemory, type StoreChange, type StoredReport } from '../store/store.ts';
import { createInterning, internBeat } from './intern-reports.ts';
import { createResizes } from './resized-filesystems.ts';

/** The number of earlier runs remembered for each server, so a late message is not mistaken for a new run. */
const retiredRunsKept = 8;

/** The number of outcomes in memory: enough for all steps of the running plan and many earlier ones. */
const outcomesKept = 2 * mostSteps;

/** The maximum number of servers. A pool has at most some hundreds; the limit prevents invented names from filling the memory. */
const serversKept = 20_000;

export type LiveState = ReturnType<typeof createLiveState>;

/** Mutes and members are not part of this state, so a change of them cannot be applied here. */
export type LiveChange = Omit<StoreChange, 'mutes' | 'membership'>;

/** The same list each time, because views are cached by their parts. */
const noShares: readonly Share[] = [];

/** The maximum delay of a message. */
const lateMs = 10_000;

type Stored = 'epoch' | 'policies' | 'intent' | 'declaration' | 'configurations' | 'plans' | 'outcomes';

interface Start extends Pick<State, Stored | 'providedDisks' | 'loads'> {
  /** Orders of an earlier process without a known end. */
  outbox: readonly Order[];
  reports: readonly StoredReport[];
  /** Since when the clock has not been set. */
  steadySince: () => number;
  /** Use of subvolumes, recently dropped messages, notification targets and the condition of this process, queried for each view. */
  histories: () => State['histories'];
  dropped: () => State['dropped'];
  notified: () => State['notified'];
  own: () => State['own'];
  /** The disk provider, if there is one. */
  supply?: () => State['diskSupply'];
  sharing?: ShareIntents;
}

/** A memory that starts with the data of the store. `reports` are from an earlier process and have their original age. */
export function createLiveState(start: Start) {
  let epoch = start.epoch;
  const servers = new Map<ServerName, ServerState>();
  const views = new Map<ServerName, SeenView>();
  const loads = new Map(start.loads);
  const retiredRuns = new Map<ServerName, Map<string, number>>();
  const policies = new Map(start.policies);
  let plans: State['plans'] = new Map(start.plans);
  const orders = new Map(start.outbox.map((order) => [order.id, order]));
  const outcomes = new Map(start.outcomes);
  let { intent, declaration, sharing, configurations, providedDisks } = start;
  let carried = carriedOver({});
  const returnedRuns = new Map<ServerName, { count: number; at: number }>();
  /** The last runs of servers that were removed recently. */
  const forgotten = new Map<ServerName, { run: string; at: number }>();

  /**
   * Servers that are known only from stored reports. These were saved every few seconds, and newer ones may be lost. They may be from
   * before a change, so they never count as fresh, even with a new beat.
   */
  const recalled = new Set<ServerName>();
  const share = createInterning();
  const resizes = createResizes();
  for (const { report, reportAt } of start.reports) {
    const { server: name } = report;
    servers.set(name, { name, report: share(report), reportAt, beat: null, beatAt: null });
    recalled.add(report.server);
  }

  /**
   * Whether this is a late message of a run that has ended. A run that sends newer messages has not ended: two agents use the same name, or
   * one is an impostor, and neither may block the other permanently.
   */
  function isLate({ server, run, sequence }: Report | Beat): boolean {
    return sequence <= (retiredRuns.get(server)?.get(run) ?? -1);
  }

  /** Whether the message is from before its server was removed. */
  function isOfForgotten({ server, run }: Report | Beat, now: number): boolean {
    const last = forgotten.get(server);
    if (last === undefined) return false;
    if (last.run === run && Math.abs(now - last.at) < lateMs) return true;
    forgotten.delete(server);
    return false;
  }

  function retire({ name, report, beat }: ServerState): void {
    const retired = [...(retiredRuns.get(name) ?? [])].filter(([run]) => run !== report.run);
    const newest = Math.max(report.sequence, beat?.sequence ?? 0);
    retiredRuns.set(name, new Map([[report.run, newest] as const, ...retired].slice(0, retiredRunsKept)));
  }

  function noteReturn(server: ServerName, now: number): void {
    const last = returnedRuns.get(server);
    const count = last !== undefined && now - last.at < returnWindowMs ? last.count + 1 : 1;
    returnedRuns.set(server, { count, at: now });
  }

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
    for (const { volume, policy } of change.policies ?? []) policies.set(volume, policy);
    for (const disk of change.providedDisks ?? [])
      providedDisks = new Map(providedDisks).set(disk.name, disk);
    if (changed.length > 0)
      configurations = new Map([...configurations, ...changed.map((each) => [each.server, each] as const)]);
    intent = change.intent ?? intent;
    declaration = change.declaration ?? declaration;
    sharing = change.sharing ?? sharing;
  }

  return {
    /** The current input of the core. */
    view: (): State => ({
      epoch,
      steadySince: start.steadySince(),
      servers,
      views,
      loads,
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
      returnedRuns,
      histories: start.histories(),
      dropped: start.dropped(),
      notified: start.notified(),
      own: start.own(),
      providedDisks,
      diskSupply: start.supply?.(),
    }),
    /** Stores a report. Returns false if it is older than the known one, `too-many` if the limit of servers is reached. */
    takeReport(report: Report, now: number): boolean | 'too-many' {
      const known = servers.get(report.server);
      if (isOfForgotten(report, now)) return false;
      if (known === undefined && servers.size >= serversKept) return 'too-many';
      if (known !== undefined && known.report.run === report.run && report.sequence < known.report.sequence) {
        return false;
      }
      if (known !== undefined && known.report.run !== report.run) {
        if (isLate(report)) return false;
        if (retiredRuns.get(report.server)?.has(report.run)) noteReturn(report.server, now);
        retire(known);
      }
      const isSameRun = known?.report.run === report.run;
      recalled.delete(report.server);
      servers.set(report.server, {
        name: report.server,
        report: share(report, known?.report),
        reportAt: now,
        beat: isSameRun ? resizes.afterReport(known, report) : null,
        beatAt: isSameRun ? known.beatAt : null,
      });
      return true;
    },
    /** Stores a beat. Returns false if it is old, `unknown` if no report of that run has arrived since the start. */
    takeBeat({ load, ...beat }: Beat, now: number): boolean | 'unknown' {
      const known = servers.get(beat.server);
      if (known === undefined) return isOfForgotten(beat, now) ? false : 'unknown';
      if (known.report.run !== beat.run) {
        return isLate(beat) ? false : 'unknown';
      }
      if (recalled.has(beat.server)) return 'unknown';
      if (known.beat !== null && beat.sequence <= known.beat.sequence) return false;
      if (load !== undefined) loads.set(beat.server, withLoad(loads.get(beat.server), load, now));
      const valid = resizes.inBeat(beat);
      const shared = known.beat === null ? valid : internBeat(valid, known.beat);
      servers.set(beat.server, { ...known, beat: shared, beatAt: now });
      return true;
    },
    /** Stores a view. Returns false if it is old, or if its server has not reported yet. */
    takeView(view: View, now: number): boolean {
      if (!servers.has(view.server)) return false;
      const merged = mergeView(views.get(view.server) ?? null, view, now);
      if (merged !== null) views.set(view.server, merged);
      return merged !== null;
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
    /** Removes a server until it reports again. Late messages from before its removal are ignored. */
    forget(server: ServerName, now: number): void {
      const run = servers.get(server)?.report.run;
      if (run !== undefined) forgotten.set(server, { run, at: now });
      servers.delete(server);
      views.delete(server);
      loads.delete(server);
      retiredRuns.delete(server);
      returnedRuns.delete(server);
      recalled.delete(server);
    },
    /** Clears the warning that two agents use this server's name. */
    forgetClones: (server: ServerName): void => void returnedRuns.delete(server),
    /** Applies the result of an activation after it was saved. */
    adopt(reconciliation: Reconciliation): void {
      apply(reconciliation);
      if (reconciliation.plans.length > 0) forgetOldOrders();
      intent = reconciliation.followed?.intent ?? intent;
      carried = carriedOver(reconciliation);
    },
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
    cutOffSince: from.cutOffSince ?? {},
  };
}
