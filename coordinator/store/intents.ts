// intents.db stores operators' requests and Mortar's commitments. This data cannot be read from the servers, so every write is synced
// before it is acknowledged, and a damaged file stops the coordinator instead of starting empty.

import type { Database } from 'better-sqlite3';
import { assert } from '../../shared/lib/assert.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { Declaration } from '../../shared/model/declared/declared-cluster.ts';
import type { PlanId } from '../../shared/model/names.ts';
import type { Order, Outcome } from '../../shared/model/plan/order.ts';
import { isUnderWay, type PlanRecord } from '../../shared/model/plan/plan.ts';
import { ShareIntents } from '../../shared/model/share/share-intents.ts';
import { prepareStatements, sharingKey } from './intent-statements.ts';
import type { Journal } from './journal.ts';
import { loadIntents, readPlan } from './load-intents.ts';
import { membershipIn } from './membership.ts';
import type { JournalEntry, StoreChange, StoredIntents } from './store.ts';
import { writerOf } from './stored-json.ts';

/** More volumes than a pool has, as glusterd itself is slow far below this. Everything that is saved must also be loaded. */
const maxPolicies = 10_000;

const writeDeclaration = writerOf(Declaration);
const writeSharing = writerOf(ShareIntents);

/** The data in `database`; `journal` is written in the same transactions. */
export function intentsIn(database: Database, journal: Journal) {
  const sql = prepareStatements(database);
  const membership = membershipIn(database);
  /** Mutes that only another version can read. They are kept for it. */
  let unreadMutes: readonly string[] = [];

  function writePlan(record: PlanRecord): void {
    const { plan, status } = record;
    const isOpen = status === 'proposed' || isUnderWay(status);
    const { changes } = sql.putPlan.run({
      id: plan.id,
      hash: plan.hash,
      writtenAt: plan.writtenAt,
      isOpen: isOpen ? 1 : 0,
      record: JSON.stringify(record),
    });
    assert(changes === 1, `plan ${plan.id} was written before with other steps, and a plan never changes`);
    if (!isOpen) sql.dropOrdersOf.run(plan.id);
  }

  function writeOrder(order: Order): void {
    sql.dropOrderOfStep.run(order.plan, order.stepIndex, order.id);
    sql.putOrder.run(order.id, order.plan, order.stepIndex, JSON.stringify(order));
  }

  function writePolicies(policies: NonNullable<StoreChange['policies']>): void {
    if (policies.length === 0) return;
    for (const { volume, policy } of policies) sql.putPolicy.run(volume, JSON.stringify(policy));
    if ((sql.countPolicies.get()?.count ?? 0) <= maxPolicies) return;
    const message = `${maxPolicies} volumes have policies of their own, and no more can: the others follow the default of the cluster`;
    throw new MortarError('conflict', message);
  }

  function writeChange({ plans = [], ...change }: StoreChange): void {
    for (const order of change.orders ?? []) writeOrder(order);
    for (const record of plans) writePlan(record);
    writePolicies(change.policies ?? []);
    if (change.intent !== undefined) sql.putIntent.run(JSON.stringify(change.intent));
    if (change.declaration !== undefined)
      sql.putDeclaration.run(writeDeclaration(change.declaration, 'the declared cluster'));
    for (const each of change.configurations ?? [])
      sql.putConfiguration.run(each.server, JSON.stringify(each));
    for (const disk of change.providedDisks ?? []) sql.putDisk.run(disk.name, JSON.stringify(disk));
    if (change.sharing !== undefined) sql.putMeta.run(sharingKey, writeSharing(change.sharing, 'the shares'));
    if (change.membership !== undefined) membership.save(change.membership);
    if (change.mutes !== undefined) {
      sql.dropMutes.run();
      for (const mute of change.mutes) sql.putMute.run(JSON.stringify(mute));
      for (const text of unreadMutes) sql.putMute.run(text);
    }
    journal.append(change.journal ?? []);
    if (plans.length > 0) sql.prunePlans.run();
  }

  return {
    load(): StoredIntents {
      const loaded = loadIntents(sql);
      unreadMutes = loaded.leftOut.flatMap(({ kind, name }) => (kind === 'mute' ? [name] : []));
      return loaded;
    },
    /** Reads any stored plan, including one that is too old for `load`. Null if it is missing or this version cannot read it. */
    storedPlan(id: PlanId): PlanRecord | null {
      const found = sql.getPlan.get(id);
      const row = found && readPlan(found.record);
      return row !== undefined && 'value' in row ? row.value : null;
    },
    loadMembership: membership.load,
    /** One transaction. A new order replaces an older one for the same step. The orders of a plan are deleted when it ends. */
    save: database.transaction(writeChange).immediate,
    /** The epoch for a coordinator that takes over now: higher than any before, and at least `atLeast`. */
    takeEpoch: database.transaction((atLeast: number): number => {
      const epoch = Math.max(Number(sql.getMeta.get('epoch')?.value ?? 0) + 1, atLeast);
      sql.putMeta.run('epoch', String(epoch));
      return epoch;
    }).immediate,
    /** Stores the outcome of an order until its plan ends, together with its journal entry. */
    settleOrder: database.transaction((outcome: Outcome, entry: JournalEntry): void => {
      sql.settleOrder.run(JSON.stringify(outcome), outcome.orderId);
      journal.append([entry]);
    }).immediate,
    /** The secret called `name`; on first use it is created by `make`. */
    secret: database.transaction((name: string, make: () => string): string => {
      const known = sql.getMeta.get(name)?.value;
      if (known !== undefined) return known;
      const value = make();
      sql.putMeta.run(name, value);
      return value;
    }).immediate,
    /** The same secret; null if it was never created. */
    knownSecret: (name: string): string | null => sql.getMeta.get(name)?.value ?? null,
    replaceSecret: database.transaction((name: string, value: string, entries: JournalEntry[]): void => {
      sql.putMeta.run(name, value);
      journal.append(entries);
    }).immediate,
  };
}

export function isEmpty(change: StoreChange): boolean {
  // An empty list of mutes is a change: it removes all of them.
  const { mutes, ...others } = change;
  return (
    mutes === undefined && Object.values(others).every((part) => Array.isArray(part) && part.length === 0)
  );
}
