// With thirty servers, the mesh must identify an offline server, a lost bus, a one-way block, a wrong name and a network split within ten
// seconds of simulated time. All other faults, and an hour of packet loss, are in test/simulation/proof/mesh.test.ts.
import { expect, test } from 'vitest';
import { meshFaults } from './faults.ts';
import { findFault, foundIn } from './find-fault.ts';
import { createMeshWorld } from './mesh-world.ts';

const quick = meshFaults.filter(({ isQuick }) => isQuick === true);

test('five faults are among the quick ones', () => {
  expect(quick).toHaveLength(5);
});

test.each(quick)('$what: found within ten seconds, and in the end nothing else', (fault) => {
  const { before, tookMs, after } = findFault(fault, 30, fault.what, 10_000);
  expect(before).toEqual([]);
  expect(tookMs).not.toBe(null);
  expect(after).toEqual(fault.concluded);
});

test('what was fixed is forgotten within ten seconds', () => {
  const world = createMeshWorld({ count: 30, seed: 'mended' });
  world.pass(20_000);
  const { passes } = world.network;
  world.network.passes = (from, to) => from === to || from !== world.servers[3] || to !== world.servers[5];
  world.network.offBus.add(world.servers[8]!);
  world.pass(20_000);
  expect(foundIn(world)).toHaveLength(2);
  world.network.passes = passes;
  world.network.offBus.clear();
  world.pass(10_000);
  expect(foundIn(world)).toEqual([]);
});

test('when every fifth packet begins to be lost, no way is called blocked', () => {
  const world = createMeshWorld({ count: 30, seed: 'lossy' });
  world.pass(20_000);
  world.network.loss = 0.2;
  const blocked: string[] = [];
  for (let second = 0; second < 40; second += 1) {
    world.pass(1_000);
    blocked.push(...foundIn(world).filter((each) => each.startsWith('path-blocked')));
  }
  expect(blocked).toEqual([]);
});

test.each(quick)('$what while the agents are quiet: found within 40 seconds, a death within six', (fault) => {
  const world = createMeshWorld({ count: 30, seed: fault.what });
  world.pass(20_000);
  world.slowDown();
  world.pass(40_000);
  fault.strike(world);
  world.pass(fault.concluded[0]?.startsWith('server-dead') ? 6_000 : 40_000);
  expect(foundIn(world)).toEqual(fault.concluded);
});
