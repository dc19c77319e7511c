// Tickets prove that an order is recent. Each report sends the newest ticket to the coordinator, and an order must name one that is still
// valid by this process's monotonic time. Clock changes therefore cannot make an old message valid. Tickets are not stored, so a restart
// invalidates all of them.
import { ticketLifeMs } from '../../../shared/model/plan/order.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';

/** Several looks per second may request a ticket; the renewal interval limits how many are remembered. */
const renewMs = 5_000;

export interface Tickets {
  /** The ticket that the next order must name. */
  current(): string;
  /** Whether an order that names `ticket` may start now. */
  isYoung(ticket: string): boolean;
}

/** Creates tickets from `makeText`, which must return unguessable texts; `clock` determines their age. */
export function createTickets(clock: Clock, makeText: () => string): Tickets {
  let given: { readonly text: string; readonly at: number }[] = [];
  return {
    current() {
      const now = clock.elapsed();
      const newest = given.at(-1);
      if (newest !== undefined && now - newest.at < renewMs) return newest.text;
      const text = makeText();
      given = [...given.filter(({ at }) => now - at <= ticketLifeMs), { text, at: now }];
      return text;
    },
    isYoung(ticket) {
      const found = given.find(({ text }) => text === ticket);
      return found !== undefined && clock.elapsed() - found.at <= ticketLifeMs;
    },
  };
}
