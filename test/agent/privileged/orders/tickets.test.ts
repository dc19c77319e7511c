// How long a ticket is good: by the time that passes, and not by what a clock shows.
import { expect, test } from 'vitest';
import { createTickets } from '../../../../agent/privileged/orders/tickets.ts';
import { ticketLifeMs } from '../../../../shared/model/plan/order.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';

function setUp() {
  const clock = createManualClock();
  let made = 0;
  return { clock, tickets: createTickets(clock, () => `ticket number ${++made}`) };
}

test('a ticket is good for two minutes, whatever the clock is set to', async () => {
  const { clock, tickets } = setUp();
  const ticket = tickets.current();
  await clock.advance(ticketLifeMs);
  for (const time of [0, 4_000_000_000_000]) {
    clock.set(time);
    expect(tickets.isYoung(ticket)).toBe(true);
  }
  await clock.advance(1);
  expect(tickets.isYoung(ticket)).toBe(false);
});

test('looks of a few seconds get one ticket, and those after them another; both are good', async () => {
  const { clock, tickets } = setUp();
  const first = tickets.current();
  await clock.advance(4_999);
  expect(tickets.current()).toBe(first);
  await clock.advance(1);
  const second = tickets.current();
  expect(second).not.toBe(first);
  expect([first, second, 'an unknown ticket'].map(tickets.isYoung)).toEqual([true, true, false]);
});
