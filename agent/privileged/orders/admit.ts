// Decides whether an order may run. PURE. The bus and the unprivileged agent are not trusted, only the signature of the pinned key.
// Verification and admission are separate, because a repeated order is answered from the journal even after its ticket has expired.
import { Compile } from '../../../shared/model/compile.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { Order } from '../../../shared/model/plan/order.ts';
import { describeStep } from '../../../shared/model/plan/step.ts';
import type { SignedOrder } from '../../../shared/protocol/messages.ts';
import { isSignedBy } from '../../../shared/protocol/signing.ts';
import { parseOrExplain } from '../../../shared/protocol/valid-json.ts';

const validOrder = Compile(Order);

export type Verified = { ok: true; order: Order } | { ok: false; sentence: string };
export type Admitted = { ok: true } | { ok: false; sentence: string };

/**
 * Returns the order in `signed` if it was signed with the key of `publicPem` for this server, else one sentence with the reason. An order
 * for another server is refused even if its step names this one.
 */
export function verifyOrder(signed: SignedOrder, publicPem: string, server: ServerName): Verified {
  if (!isSignedBy(signed, publicPem)) {
    return { ok: false, sentence: 'the signature is not of the pinned coordinator key' };
  }
  const parsed = parseOrExplain('the order', validOrder, signed.payload);
  if (!parsed.ok) return parsed;
  const order = parsed.value;
  if (order.server !== server || order.step.server !== server) {
    return {
      ok: false,
      sentence: `the order is for ${order.server} (${describeStep(order.step)}), but this server is ${server}`,
    };
  }
  return { ok: true, order };
}

/** The server's state that decides whether an order may start. */
export interface Standing {
  /** The highest epoch obeyed so far. */
  readonly highestEpoch: number;
  /** Whether this server issued the ticket recently. */
  isYoung(ticket: string): boolean;
}

/** Whether a verified order may start now. */
export function admitOrder(order: Order, { highestEpoch, isYoung }: Standing): Admitted {
  if (order.isWithdrawn === true) return { ok: false, sentence: 'the coordinator has withdrawn it' };
  if (order.epoch < highestEpoch) {
    return {
      ok: false,
      sentence: `epoch ${order.epoch} is outdated: this server has accepted epoch ${highestEpoch}`,
    };
  }
  if (order.ticket !== undefined && isYoung(order.ticket)) return { ok: true };
  return { ok: false, sentence: 'it arrived too late: its ticket has expired' };
}
