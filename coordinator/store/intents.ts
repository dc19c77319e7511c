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
import { prepareStatements, scrubsPrefix, sharingKey, volumePrefix } from './intent-statements.ts';
import type { Journal } from './journal.ts';
import { loadIntents, readPlan } from './load-intents.ts';
import { membershipIn } from './membership.ts';
import type { JournalEntry, StoreChange, StoredIntents } from './store.ts';
import { checkerOf } from './stored-json.ts';

/** More volumes than a pool has, as glusterd itself is slow far below this. Everything that is saved must also be loaded. */
const maxPolicies = 10_000;

const checkDeclaration = checkerOf(Declaration);
const checkSharing = checkerOf(ShareIntents);

/** The data in `database`. Writes run within the caller's transaction, together with those to `journal`. */
export function intentsIn(database: Database, journal: Journal) {
  const sql = prepareStatements(database);
  const membership = membershipIn(database);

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
    for (const { volume, policy } of policies) {
      if (policy === null) sql.dropPolicy.run(volume);
      else sql.putPolicy.run(volume, JSON.stringify(policy));
    }
    if ((sql.countPolicies.get()?.count ?? 0) <= maxPolicies) return;
    const message = `${maxPolicies} volumes have policies of their own, and no more can: the others follow the default of the cluster`;
    throw new MortarError('conflict', message);
  }

  function writeChange({ plans = [], ...change }: StoreChange, unreadMutes: readonly string[] = []): void {
    for (const order of change.orders ?? []) writeOrder(order);
    for (const record of plans) writePlan(record);
    for (const { name } of change.ended ?? []) sql.dropPolicy.run(name);
    writePolicies(change.policies ?? []);
    if (change.intent !== undefined) sql.putIntent.run(JSON.stringify(change.intent));
    if (change.declaration !== undefined) sql.putDeclaration.run(JSON.stringify(change.declaration));
    for (const each of change.configurations ?? [])
      sql.putConfiguration.run(each.server, JSON.stringify(each));
    for (const disk of change.providedDisks ?? []) sql.putDisk.run(disk.name, JSON.stringify(disk));
    if (change.sharing !== undefined) sql.putMeta.run(sharingKey, JSON.stringify(change.sharing));
    for (const record of change.scrubs ?? []) {
      if (record.sets.length === 0) sql.dropMeta.run(scrubsPrefix + record.volumeId);
      else sql.putMeta.run(scrubsPrefix + record.volumeId, JSON.stringify(record));
    }
    for (const { name, known } of change.volumes ?? []) {
      if (known === null) sql.dropMeta.run(volumePrefix + name);
      else sql.putMeta.run(volumePrefix + name, JSON.stringify(known));
    }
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
    load: (): StoredIntents => loadIntents(sql),
    /** Reads any stored plan, including one that is too old for `load`. Null if it is missing or this version cannot read it. */
    storedPlan(id: PlanId): PlanRecord | null {
      const found = sql.getPlan.get(id);
      const row = found && readPlan(found.record);
      return row !== undefined && 'value' in row ? row.value : null;
    },
    loadMembership: membership.load,
    /** A new order replaces an older one for the same step. The orders of a plan are deleted when it ends. */
    save: writeChange,
    /** The epoch for a coordinator that takes over now: higher than any before, and at least `atLeast`. */
    nextEpoch: (atLeast: number): number =>
      Math.max(Number(sql.getMeta.get('epoch')?.value ?? 0) + 1, atLeast),
    settleOrder(outcome: Outcome, entry: JournalEntry): void {
      sql.settleOrder.run(JSON.stringify(outcome), outcome.orderId);
      journal.append([entry]);
    },
    /** The secret called `name`; null if it was never set. */
    knownSecret: (name: string): string | null => sql.getMeta.get(name)?.value ?? null,
    set(name: string, value: string, entry?: JournalEntry): void {
      sql.putMeta.run(name, value);
      if (entry !== undefined) journal.append([entry]);
    },
  };
}

/** Only for this coordinator's own changes. Those of another version are stored as they are. */
export function assertLoadable({ declaration, sharing }: StoreChange): void {
  if (declaration !== undefined) checkDeclaration(declaration, 'the declared cluster');
  if (sharing !== undefined) checkSharing(sharing, 'the shares');
}

export function isEmpty(change: StoreChange): boolean {
  // An empty list of mutes is a change: it removes all of them.
  const { mutes, ...others } = change;
  return (
    mutes === undefined && Object.values(others).every((part) => Array.isArray(part) && part.length === 0)
  );
}
