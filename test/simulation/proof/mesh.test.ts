// Tests all faults that the mesh must distinguish, with several seeds. In an hour with 20% loss of packets and messages, it must never
// report a paused server as offline, or a path as blocked.
import { expect, test } from 'vitest';
import { meshFaults } from '../mesh/faults.ts';
import { findFault } from '../mesh/find-fault.ts';
import { createMeshWorld } from '../mesh/mesh-world.ts';
import { createRandom } from '../random.ts';

const seeds = ['one', 'two', 'three', 'four', 'five'];

test.each(meshFaults)('among thirty servers, $what: found within ten seconds under every seed', (fault) => {
  for (const seed of seeds) {
    const { before, tookMs, after } = findFault(fault, 30, seed, 10_000);
    expect({ seed, before, isFound: tookMs !== null, after }).toEqual({
      seed,
      before: [],
      isFound: true,
      after: fault.concluded,
    });
  }
});

/** Findings that packet loss and pauses must not cause. */
const neverBy = new Set(['server-dead', 'network-split', 'path-blocked', 'own-address-blocked']);

test('in an hour of 20 % loss, in which agents stand still for up to 20 s, no server is taken for dead, and no path for blocked', () => {
  const world = createMeshWorld({ count: 30, seed: 'an hour' });
  const random = createRandom('pauses');
  world.network.loss = 0.2;
  const wrong: string[] = [];
  let silences = 0;
  for (let second = 0; second < 3_600; second += 1) {
    if (random.chance(0.1)) world.pause(random.pick(world.servers), random.between(500, 20_000));
    world.pass(1_000);
    const conclusions = world.conclusions();
    silences += conclusions.filter(({ code }) => code === 'server-off-bus').length;
    for (const { code, sentence } of conclusions)
      if (neverBy.has(code)) wrong.push(`${second} s: ${sentence}`);
  }
  expect(wrong).toEqual([]);
  // Enough pauses were noticed to make the test meaningful.
  expect(silences).toBeGreaterThan(100);
});

test('a server that dies in the middle of such an hour is still found within a minute', () => {
  const world = createMeshWorld({ count: 30, seed: 'a death in the noise' });
  world.network.loss = 0.2;
  world.pass(60_000);
  world.network.down.add(world.servers[11]!);
  const diedAt = world.now();
  const isFound = () =>
    world.conclusions().some(({ code, subject }) => code === 'server-dead' && subject === world.servers[11]);
  while (!isFound() && world.now() - diedAt < 60_000) world.pass(200);
  expect(isFound()).toBe(true);
});
