// Carries out a signed order and returns its outcome. The sequence makes crashes harmless: store the epoch, store the start, act, store the
// end, respond. After a crash at any point, the repeated order is either new, checked, or answered from the journal.
import { AssertionError } from '../../../shared/lib/assert.ts';
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Order, Outcome, OutcomeKind } from '../../../shared/model/plan/order.ts';
import { laneOf } from '../../../shared/model/plan/step.ts';
import type { SignedOrder } from '../../../shared/protocol/messages.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import type { Log } from '../../../shared/runtime/log.ts';
import type { EpochStore } from '../host/epoch-store.ts';
import { createTurns, type Turns } from '../host/turns.ts';
import { admitOrder, verifyOrder } from './admit.ts';
import type { Journal } from './journal.ts';
import { isStepDone, runStep, type StepResult } from './run-step.ts';
import type { VerbEdges } from './table.ts';
import type { Tickets } from './tickets.ts';

/** Maximum number of running and waiting orders. The coordinator sends each server one at a time. */
const maxOrders = 8;
/** The limit in the schema of an outcome. */
const maxMessageChars = 4096;

export interface ObeyEdges {
  server: ServerName;
  /** Returns the PEM of the key that must have signed the order; throws MortarError if none is pinned. */
  readPublicKey(signed: SignedOrder): Promise<string>;
  epochs: EpochStore;
  journal: Journal;
  tickets: Tickets;
  clock: Clock;
  log: Log;
  step: VerbEdges;
}

export interface Obeyer {
  /**
   * Returns the outcome of `signed`. Throws MortarError: 'order-refused' if it is not an order of the coordinator for this server,
   * 'privileged-unavailable' if too many are waiting.
   */
  obey(signed: SignedOrder): Promise<Outcome>;
  /** Resolves when no order is running or waiting. */
  idle(): Promise<void>;
}

/** A waiting or running order. */
interface Taken {
  /** The newest copy of the order; it may be withdrawn until it starts. */
  order: Order;
  readonly payloadHash: string;
  readonly withdrawal: AbortController;
}

/** Carries out one order of each lane at a time; a repeated order runs only once. */
export function createObeyer(edges: ObeyEdges): Obeyer {
  const lanes = new Map<string, Turns>();
  const inProgress = new Map<string, { taken: Taken; outcome: Promise<Outcome> }>();

  async function obey(signed: SignedOrder): Promise<Outcome> {
    const verified = verifyOrder(signed, await edges.readPublicKey(signed), edges.server);
    if (!verified.ok) throw new MortarError('order-refused', verified.sentence);
    const { order } = verified;
    const taken = { order, payloadHash: sha256Hex(textOf(order, signed)), withdrawal: new AbortController() };
    const running = inProgress.get(order.id);
    if (running) {
      refuseOther(order, running.taken.payloadHash, taken.payloadHash);
      if (order.isWithdrawn === true) {
        running.taken.order = order;
        running.taken.withdrawal.abort();
      }
      return running.outcome;
    }
    const turns = lanes.getOrInsertComputed(laneOf(order.step), () => createTurns(maxOrders));
    const turn = turns.take(() => carryOut(taken, edges));
    // This is an error, not an outcome. After an outcome the coordinator would treat the order as ended, although another copy could still
    // start.
    if (!turn)
      throw new MortarError('privileged-unavailable', `the limit of ${maxOrders} pending orders is reached`);
    const outcome = turn.finally(() => inProgress.delete(order.id));
    inProgress.set(order.id, { taken, outcome });
    return outcome;
  }

  async function idle(): Promise<void> {
    await Promise.all(lanes.values().map((turns) => turns.idle()));
  }

  return { obey, idle };
}

/** Returns the text that identifies an order; a withdrawal does not change it. */
function textOf({ isWithdrawn, ...order }: Order, { payload }: SignedOrder): string {
  return isWithdrawn === undefined ? payload : JSON.stringify(order);
}

/** Refuses an order whose ID is known with a different text, so it does not get the other order's outcome. */
function refuseOther({ id }: Order, known: string, payloadHash: string): void {
  if (known === payloadHash) return;
  throw new MortarError('order-refused', `this server has received another order with the id ${id}`);
}

async function carryOut({ order, payloadHash, withdrawal }: Taken, edges: ObeyEdges): Promise<Outcome> {
  const recorded = edges.journal.find(order.id);
  if (recorded.kind !== 'new') refuseOther(order, recorded.payloadHash, payloadHash);
  if (recorded.kind === 'ended') return recorded.outcome;
  const beganAt = recorded.kind === 'begun' ? recorded.at : edges.clock.now();
  const { epochs, tickets } = edges;
  const standing = { highestEpoch: epochs.highest(), isYoung: tickets.isYoung };
  const admitted = admitOrder(order, standing);
  if (!admitted.ok) {
    if (recorded.kind === 'new') {
      edges.log.warn({ orderId: order.id }, `refused an order: ${admitted.sentence}`);
      const outcome = outcomeOf(order, edges, 'refused', admitted.sentence);
      if (order.isWithdrawn !== true) return outcome;
      // Late copies of this order, and orders of earlier epochs, are refused from now on.
      await epochs.raise(order.epoch);
      await edges.journal.end(outcome, payloadHash);
      return outcome;
    }
    return record({ order, payloadHash, beganAt }, await lookOnly(order, edges, admitted.sentence), edges);
  }
  await epochs.raise(order.epoch);
  if (recorded.kind === 'new') await edges.journal.begin(order.id, beganAt, payloadHash);
  const result = await runStep(order.step, { ...edges.step, withdrawal: withdrawal.signal });
  return record({ order, payloadHash, beganAt }, result, edges);
}

/** Handles an order that started before a crash and may not start now: only its result is checked. */
async function lookOnly(order: Order, edges: ObeyEdges, sentence: string): Promise<StepResult> {
  try {
    if (await isStepDone(order.step, edges.step)) {
      return { kind: 'done', message: 'begun before a restart; the effect is there' };
    }
  } catch (error) {
    if (error instanceof AssertionError) throw error;
    return { kind: 'unknown', message: `begun before a restart; could not look: ${describeError(error)}` };
  }
  return {
    kind: 'unknown',
    message: `begun before a restart; the effect is not there now, and not tried again: ${sentence}`,
  };
}

async function record(
  { order, payloadHash, beganAt }: { order: Order; payloadHash: string; beganAt: number },
  result: StepResult,
  edges: ObeyEdges,
): Promise<Outcome> {
  const outcome = { ...outcomeOf(order, edges, result.kind, result.message), beganAt };
  await edges.journal.end(outcome, payloadHash);
  edges.log.info({ orderId: order.id, kind: outcome.kind, step: order.step.kind }, outcome.message);
  return outcome;
}

function outcomeOf(order: Order, edges: ObeyEdges, kind: OutcomeKind, message: string): Outcome {
  const now = edges.clock.now();
  return {
    orderId: order.id,
    plan: order.plan,
    stepIndex: order.stepIndex,
    server: edges.server,
    kind,
    message: message.slice(0, maxMessageChars),
    beganAt: now,
    endedAt: now,
  };
}
