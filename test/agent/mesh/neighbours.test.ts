// Whom each agent watches: those who share data with it first, enough of the others, and never more than it can bear.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { chooseNeighbours, mostNeighbours } from '../../../agent/mesh/neighbours.ts';
import { named, rosterOf, rosterServer } from './rosters.ts';

test('in a cluster of thirty every server is a neighbour of every server', () => {
  const { servers } = rosterOf(30);
  const { neighbours, others } = chooseNeighbours(servers, named(3));
  expect(neighbours.toSorted()).toEqual(
    servers
      .map(({ name }) => name)
      .filter((name) => name !== 'g3')
      .sort(),
  );
  expect(others).toEqual([]);
});

test('in a cluster of a thousand the servers that hold the same files are neighbours, then those of the same volume', () => {
  const servers = Array.from({ length: 1000 }, (_, index) =>
    rosterServer(index, { sets: [Math.floor(index / 3)], volumes: [index % 100 < 10 ? 0 : 1] }),
  );
  const { neighbours } = chooseNeighbours(servers, named(3));
  expect(neighbours).toContain('g4');
  expect(neighbours).toContain('g5');
  const ofVolume = neighbours.filter((name) => Number(name.slice(1)) % 100 < 10);
  expect(ofVolume.length).toBeGreaterThanOrEqual(mostNeighbours - 6 - 2);
});

test('whatever the cluster, neighbours and others cover all other servers, and the number of neighbours is limited', async () => {
  const cluster = fc
    .uniqueArray(fc.integer({ min: 0, max: 5000 }), { minLength: 1, maxLength: 200 })
    .map((all) => all.map((index) => rosterServer(index, { sets: [index % 7], volumes: [index % 3] })));
  await fc.assert(
    fc.property(cluster, (servers) => {
      const self = servers[0]!.name;
      const { neighbours, others } = chooseNeighbours(servers, self);
      expect([self, ...neighbours, ...others].sort()).toEqual(servers.map(({ name }) => name).sort());
      expect(neighbours.length).toBe(servers.length <= 30 ? servers.length - 1 : mostNeighbours);
      expect(chooseNeighbours([...servers].reverse(), self)).toEqual({ neighbours, others });
    }),
  );
});

test('every server in a large cluster is watched by at least six, with or without a shared volume', () => {
  const servers = Array.from({ length: 300 }, (_, index) =>
    rosterServer(index, index < 290 ? { volumes: [0] } : {}),
  );
  const watchers = new Map<string, number>();
  for (const { name } of servers)
    for (const near of chooseNeighbours(servers, name).neighbours)
      watchers.set(near, (watchers.get(near) ?? 0) + 1);
  expect(Math.min(...servers.map(({ name }) => watchers.get(name) ?? 0))).toBeGreaterThanOrEqual(6);
});

test('a server that is on no roster still watches others', () => {
  expect(chooseNeighbours(rosterOf(3).servers, named(9)).neighbours).toHaveLength(3);
});
