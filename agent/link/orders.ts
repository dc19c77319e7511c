// Passes orders from the bus to the privileged process, and outcomes back. The privileged process checks signature, epoch and deadline
// itself. If the result is not known, the outcome is `unknown`, and the coordinator checks the actual state.

import { describeError, errorCodeOf } from '../../shared/lib/errors.ts';
import { Compile } from '../../shared/model/compile.ts';
import { Order, type Outcome } from '../../shared/model/plan/order.ts';
import { encodeMessage, type SignedOrder } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import { parseIfValid } from '../../shared/protocol/valid-json.ts';
import { type LinkEdges, subscribeTo } from './subscribe.ts';

export interface OrderEdges extends Omit<LinkEdges, 'random'> {
  /** Passes an order on; throws if its result is unknown. */
  obey: (order: SignedOrder) => Promise<Outcome>;
  /** Called after an outcome was published, to check its effect. */
  onOutcome: (outcome: Outcome, order: Order) => void;
}

/** Repeated orders are answered from the journal, so more different ones than this at a time are a flood. */
const maxUnderWay = 8;

const validOrder = Compile(Order);

/** Accepts orders for `server` until the returned function is called. */
export function takeOrders(edges: OrderEdges): () => void {
  const underWay = new Set<string>();

  async function take(signed: SignedOrder, subject: string): Promise<void> {
    const beganAt = edges.clock.now();
    // The signature is not verified here, where only the IDs of the order are used.
    const order = parseIfValid(validOrder, signed.payload);
    if (order === null) return edges.dropped.drop(subject, 'the signed text is not an order');
    // A withdrawal does not wait for its order, which may still be queued.
    const name = order.isWithdrawn === true ? `${order.id}, withdrawn` : order.id;
    if (underWay.has(name)) return;
    if (underWay.size >= maxUnderWay) {
      const problem = `the limit of ${maxUnderWay} orders in progress is reached`;
      return edges.dropped.drop(subject, problem, 'limit');
    }

    underWay.add(name);
    const outcome = await edges
      .obey(signed)
      .catch((error: unknown) => outcomeOfError(order, error, beganAt, edges));
    underWay.delete(name);
    if (outcome === null) return;
    edges.bus.publish(subjects.outcome(edges.server), encodeMessage('outcome', withRefusalCode(outcome)));
    edges.onOutcome(outcome, order);
  }

  return subscribeTo(edges, 'order', subjects.order(edges.server), take);
}

/**
 * Null if the privileged process was unavailable or closed the connection. No outcome is sent then: the coordinator repeats the order every
 * two seconds, and the restarted process finds it in its journal and checks its result.
 */
function outcomeOfError(
  order: Order,
  error: unknown,
  beganAt: number,
  { server, clock }: OrderEdges,
): Outcome | null {
  const code = errorCodeOf(error);
  if (code === 'privileged-unavailable') return null;
  return {
    orderId: order.id,
    plan: order.plan,
    stepIndex: order.stepIndex,
    server,
    kind: code === 'order-refused' ? 'refused' : 'unknown',
    message: describeError(error).slice(0, 4096),
    beganAt: Math.round(beganAt),
    endedAt: Math.round(clock.now()),
  };
}

/** GlusterFS says this only in words, and the coordinator decides only by codes. */
function withRefusalCode(outcome: Outcome): Outcome {
  return outcome.message.includes('Self-heal daemon is not running')
    ? { ...outcome, code: 'heal-daemon-down' }
    : outcome;
}
