// Orders that come too late: what may begin goes by the tickets of this server and by what was withdrawn.
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { ticketLifeMs } from '../../../../shared/model/plan/order.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';
import { createObeyerWorld, type ObeyerWorld, order, sign } from './obeyer-world.ts';

let world: ObeyerWorld;
beforeEach(async () => {
  world = await createObeyerWorld();
});
afterEach(() => world.remove());

describe('an order with a ticket', () => {
  const hours = 3_600_000;

  test.each([
    ['hours ahead', 5 * hours],
    ['hours behind', -5 * hours],
  ])('begins on a server whose clock is %s', async (_, offMs) => {
    const { obeyer, tickets, close } = await world.open(() => order.issuedAt + offMs);
    const timely = sign({ ticket: tickets.current(), deadline: order.issuedAt + 1 });
    expect(await obeyer.obey(timely)).toMatchObject({ kind: 'done' });
    await close();
  });

  test('that comes late does not begin, whatever the clock was set to meanwhile', async () => {
    const clock = createManualClock();
    const { obeyer, tickets, close } = await world.open(clock.now, clock.elapsed);
    const late = sign({ ticket: tickets.current() });
    await clock.advance(ticketLifeMs + 1);
    clock.set(0);
    expect(await obeyer.obey(late)).toMatchObject({
      kind: 'refused',
      message: 'it arrived too late: its ticket has expired',
    });
    expect(await obeyer.obey(sign({ ticket: tickets.current() }))).toMatchObject({ kind: 'done' });
    await close();
  });

  test('of before a restart does not begin after it', async () => {
    const first = await world.open();
    const old = sign({ ticket: first.tickets.current() });
    await first.close();
    const { obeyer, close } = await world.open();
    expect(await obeyer.obey(old)).toMatchObject({ kind: 'refused' });
    expect(world.gluster.changes()).toEqual([]);
    await close();
  });
});

describe('a withdrawal', () => {
  test('of an order that has not come yet keeps it from beginning, over a restart too', async () => {
    const { obeyer, tickets, close } = await world.open();
    const ticket = tickets.current();
    const withdrawn = { kind: 'refused', message: 'the coordinator has withdrawn it' };
    expect(await obeyer.obey(sign({ ticket, isWithdrawn: true }))).toMatchObject(withdrawn);
    expect(await obeyer.obey(sign({ ticket }))).toMatchObject(withdrawn);
    await close();
    const later = await world.open();
    expect(await later.obeyer.obey(sign({ ticket }))).toMatchObject(withdrawn);
    expect(world.gluster.changes()).toEqual([]);
    await later.close();
  });

  test('of an order that waits for its turn is in time', async () => {
    const { obeyer, tickets, close } = await world.open();
    const ticket = tickets.current();
    const outcomes = await Promise.all([
      obeyer.obey(sign({ id: 'earlier', ticket })),
      obeyer.obey(sign({ ticket })),
      obeyer.obey(sign({ ticket, isWithdrawn: true })),
    ]);
    expect(outcomes.map(({ kind }) => kind)).toEqual(['done', 'refused', 'refused']);
    expect(world.gluster.changes()).toHaveLength(1);
    await close();
  });

  test('of an order that was carried out is answered with its outcome', async () => {
    const { obeyer, tickets, close } = await world.open();
    const ticket = tickets.current();
    const outcome = await obeyer.obey(sign({ ticket }));
    expect(outcome.kind).toBe('done');
    expect(await obeyer.obey(sign({ ticket, isWithdrawn: true }))).toEqual(outcome);
    await close();
  });

  test('ends the epochs before it: an order of a coordinator that was replaced comes too late', async () => {
    const { obeyer, tickets, close } = await world.open();
    const ticket = tickets.current();
    await obeyer.obey(sign({ id: 'newer', epoch: 6, ticket, isWithdrawn: true }));
    expect(await obeyer.obey(sign({ ticket }))).toMatchObject({ kind: 'refused' });
    expect(world.gluster.changes()).toEqual([]);
    await close();
  });
});
