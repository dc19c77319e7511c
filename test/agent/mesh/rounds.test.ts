// Every pair in bounded time, neighbours within seconds.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createRounds, othersEvery } from '../../../agent/mesh/rounds.ts';
import { sample } from '../../../agent/mesh/sample.ts';
import { named } from './rosters.ts';

const names = (from: number, count: number) =>
  Array.from({ length: count }, (_, index) => named(from + index));

test('each neighbour comes round in a quarter more probes than there are neighbours, each other one in five times as many', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 30 }), fc.nat(60), (near, far) => {
      const rounds = createRounds();
      rounds.set(names(0, near), names(100, far));
      const turnsOf = (count: number) => rounds.next(far > 0 ? 2 * count : count, []);
      const soon = new Set(turnsOf(Math.ceil((near * 5) / 4) + 1));
      for (const name of names(0, near)) expect(soon).toContain(name);
      const all = new Set(turnsOf(othersEvery * Math.max(near, far) + othersEvery));
      for (const name of [...names(0, near), ...names(100, far)]) expect(all).toContain(name);
    }),
  );
});

test('a new roster goes on where the old one was', () => {
  const rounds = createRounds();
  rounds.set([], names(0, 10));
  const first = rounds.next(40, []);
  rounds.set([], names(0, 12));
  expect([...first, ...rounds.next(80, [])]).toEqual(names(0, 12));
});

test('others in trouble get a turn with the neighbours', () => {
  const rounds = createRounds();
  rounds.set(names(0, 2), names(100, 50));
  const seen = Array.from({ length: 8 }, () => rounds.next(1, [named(140)])).flat();
  expect(seen).toEqual([named(0), named(1), named(140), named(0)]);
});

test('without servers none is next', () => {
  expect(createRounds().next(5, [])).toEqual([]);
});

test('more turns than servers name each server once', () => {
  const rounds = createRounds();
  rounds.set(names(0, 3), []);
  expect(rounds.next(5, [])).toEqual(names(0, 3));
});

test('a sample has different items, as many as wanted and there are', async () => {
  await fc.assert(
    fc.property(
      fc.uniqueArray(fc.nat()),
      fc.nat(10),
      fc.iterator(fc.double({ min: 0, max: 1, noNaN: true })),
      (items, count, chance) => {
        const taken = sample(items, count, () => chance.next().value ?? 0);
        expect(taken.length).toBe(Math.min(count, items.length));
        expect(new Set(taken).size).toBe(taken.length);
        for (const item of taken) expect(items).toContain(item);
      },
    ),
  );
});
