// When the roster goes out, to whom, and when it does not.
import { expect, test } from 'vitest';
import { createRosterSender } from '../../../coordinator/link/send-roster.ts';
import type { Roster } from '../../../shared/model/mesh/roster.ts';
import type { View } from '../../../shared/model/mesh/view.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { named, rosterOf } from '../../agent/mesh/rosters.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';
import { noise } from '../../support/random/noise.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

function setUp() {
  const clock = createManualClock();
  const memory = createMemoryBus();
  const heard: string[] = [];
  memory.connect().subscribe('mortar.v1.>', ({ subject }) => heard.push(subject));
  const dropped: string[] = [];
  const teller = createRosterSender({
    bus: memory.connect(),
    clock,
    drop: (_, problem) => dropped.push(problem),
  });
  return { teller, clock, heard, dropped, view: (roster: Roster | null) => viewOf(roster) };
}

function viewOf(roster: Roster | null): View {
  const generation = roster?.generation ?? null;
  return {
    server: named(1),
    run: 'a-random-name',
    sequence: 1,
    sentAt: 0,
    isFull: true,
    roster: generation,
    slowness: 0,
    readings: [],
  };
}

test('a roster goes to every server once, and again when it is another one and the last was long enough ago', async () => {
  const { teller, clock, heard } = setUp();
  teller.sendRoster(rosterOf(100, '1'));
  teller.sendRoster(rosterOf(100, '1'));
  teller.sendRoster(rosterOf(100, '2'));
  await clock.advance(1_000);
  expect(heard).toEqual(['mortar.v1.roster']);
  teller.sendRoster(rosterOf(100, '2'));
  await clock.advance(0);
  expect(heard).toEqual(['mortar.v1.roster', 'mortar.v1.roster']);
});

test('the same roster goes out again when the coordinator has taken an epoch', async () => {
  const { teller, clock, heard } = setUp();
  teller.sendRoster({ ...rosterOf(2, '1'), epoch: 0 });
  await clock.advance(1_000);
  teller.sendRoster({ ...rosterOf(2, '1'), epoch: 2 });
  await clock.advance(0);
  expect(heard).toEqual(['mortar.v1.roster', 'mortar.v1.roster']);
});

test('who has none or another one gets it alone, and not at each view', async () => {
  const { teller, clock, heard, view } = setUp();
  teller.answer(view(null));
  teller.sendRoster(rosterOf(2, '2'));
  teller.answer(view(rosterOf(2, '2')));
  teller.answer(view(rosterOf(2, '1')));
  await clock.advance(3_000);
  expect(heard).toEqual(['mortar.v1.roster']);
  teller.answer(view(rosterOf(2, '1')));
  teller.answer(view(rosterOf(2, '1')));
  await clock.advance(0);
  expect(heard.slice(1)).toEqual(['mortar.v1.roster.g1']);
  teller.answer(view(null));
  await clock.advance(0);
  expect(heard.slice(2)).toEqual(['mortar.v1.roster.g1']);
});

test('a roster that the bus rejects is not sent, and is logged', () => {
  const { teller, dropped } = setUp();
  const { servers } = rosterOf(1);
  teller.sendRoster(rosterOf(servers.map((server) => ({ ...server, name: noise(3_000_000) as ServerName }))));
  expect(dropped).toEqual([expect.stringContaining('more than the bus accepts')]);
});

test('who is missed is a rumour to those who watch it', async () => {
  const { teller, clock, heard } = setUp();
  teller.miss([named(3), named(4)]);
  await clock.advance(0);
  expect(heard).toEqual(['mortar.v1.rumour.g3._', 'mortar.v1.rumour.g4._']);
});
