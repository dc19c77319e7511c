// Sends the open orders until their outcomes are known. A repeated order has the same ID, and the privileged process answers it with the
// recorded outcome.
import type { Order } from '../../shared/model/plan/order.ts';
import { encodeMessage, type SignedOrder } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import { createRepeater, type RepeatEdges } from './repeat-messages.ts';

/** Long enough for a quick step to answer first, and short enough to replace a lost order soon. */
const repeatMs = 2_000;

/** Returns a function that sends the orders that are due. Each one is signed again, because the key may have changed. */
export function createOrderSender(edges: RepeatEdges & { sign: (order: Order) => SignedOrder }) {
  return createRepeater<Order>(edges, {
    key: ({ id }) => id,
    version: ({ isWithdrawn }) => (isWithdrawn === true ? 'withdrawn' : 'wanted'),
    subject: ({ server }) => subjects.order(server),
    encode: (order) => encodeMessage('order', edges.sign(order)),
    firstWaitMs: repeatMs,
    longestWaitMs: repeatMs,
  });
}
