// Real connections on the loopback, and a resolver that says what a test wants. Silence needs a firewall: that is in test/lab/network/mesh.test.ts.
import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connectByTcp, createTcpProbe } from '../../../agent/mesh/tcp-probe.ts';
import type { Resolver } from '../../../agent/observe/names.ts';
import { systemClock } from '../../../shared/runtime/clock.ts';

let server: Server;
let port = 0;
beforeAll(async () => {
  // A client that resets its connection is an error on the server side.
  server = createServer((socket) => socket.on('error', () => {}));
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
  port = (server.address() as { port: number }).port;
});
afterAll(() => new Promise((resolve) => void server.close(resolve)));

const resolver = (addresses: Record<string, string[]>): Resolver => ({
  lookup: async (name) => {
    if (addresses[name] === undefined) throw Object.assign(new Error('no such name'), { code: 'ENOTFOUND' });
    return addresses[name];
  },
  localAddresses: () => new Set(),
});

test('a port with a listener, a port without one, an unknown name', async () => {
  const probe = createTcpProbe(resolver({ g1: ['127.0.0.1'] }), connectByTcp, systemClock);
  expect(await probe('g1', port, 5_000)).toEqual({ result: 'open', address: '127.0.0.1' });
  expect(await probe('g1', 1, 5_000)).toEqual({ result: 'refused', address: '127.0.0.1' });
  expect(await probe('g2', port, 5_000)).toEqual({ result: 'no-name', address: null });
});

test('of several addresses it always takes the same one, and two ports of a name need one lookup', async () => {
  let lookups = 0;
  const dealing: Resolver = {
    lookup: async () => {
      lookups += 1;
      return lookups % 2 === 0 ? ['10.0.0.1', '10.0.0.2'] : ['10.0.0.2', '10.0.0.1'];
    },
    localAddresses: () => new Set(),
  };
  const probe = createTcpProbe(dealing, async () => 'open', systemClock);
  const both = await Promise.all([probe('g1', 1, 100), probe('g1', 2, 100)]);
  expect(lookups).toBe(1);
  expect([...both, await probe('g1', 1, 100)].map(({ address }) => address)).toEqual([
    '10.0.0.1',
    '10.0.0.1',
    '10.0.0.1',
  ]);
});

test('more names than can be resolved at a time wait for their turn', async () => {
  const names = Array.from({ length: 12 }, (_, index) => `g${index}`);
  const known = resolver(Object.fromEntries(names.map((name) => [name, ['10.0.0.1']])));
  const probe = createTcpProbe(known, async () => 'open', systemClock);
  const outcomes = await Promise.all(names.map((name) => probe(name, 1, 100)));
  expect(outcomes.map(({ result }) => result)).toEqual(names.map(() => 'open'));
});

test('a name that hangs in the resolver fails no other one', async () => {
  const slow: Resolver = {
    lookup: (name) => (name === 'hangs' ? new Promise(() => {}) : sleep(1, ['10.0.0.1'])),
    localAddresses: () => new Set(),
  };
  const probe = createTcpProbe(slow, async () => 'open', systemClock);
  expect(await probe('hangs', 1, 100)).toMatchObject({ result: 'no-name' });
  const outcomes = await Promise.all(Array.from({ length: 12 }, (_, index) => probe(`g${index}`, 1, 100)));
  expect(new Set(outcomes.map(({ result }) => result))).toEqual(new Set(['open']));
});

test('a resolver that hangs is asked for four names at most, and the name counts as none', async () => {
  let asked = 0;
  const hanging: Resolver = {
    lookup: () => {
      asked += 1;
      return new Promise(() => {});
    },
    localAddresses: () => new Set(),
  };
  const probe = createTcpProbe(hanging, async () => 'open', systemClock);
  const outcomes = await Promise.all(Array.from({ length: 8 }, (_, index) => probe(`g${index}`, 1, 100)));
  expect(asked).toBe(4);
  expect(new Set(outcomes.map(({ result }) => result))).toEqual(new Set(['no-name']));
});

test('a connection ends with a reset, which Gluster does not log', async () => {
  const accepted = once(server, 'connection');
  const probed = connectByTcp('127.0.0.1', port, 5_000);
  const [socket] = (await accepted) as [Socket];
  const [error] = await once(socket.resume(), 'error');
  expect([await probed, error.code]).toEqual(['open', 'ECONNRESET']);
});

test.each([
  [['2001:db8::1', '203.0.113.1'], false, '203.0.113.1'],
  [['10.0.0.1', 'fd00::1'], true, 'fd00::1'],
  [['fd00::1'], false, 'fd00::1'],
])('of %j, with a preference for IPv6 %s, it takes %s', async (g1, prefersIpv6, address) => {
  const probe = createTcpProbe(
    resolver({ g1 }),
    async () => 'open',
    systemClock,
    () => prefersIpv6,
  );
  expect(await probe('g1', 1, 100)).toMatchObject({ address });
});
