// The bus of three coordinators on real nats-servers, with the agent's real link. The cases run in order on one group.
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { connect as connectPlainly } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type ConnectionOptions, connect } from 'node:tls';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { followLeader } from '../../../agent/link/follow-leader.ts';
import {
  accessOf,
  createAccessFinder,
  type Identity,
  identityPathOf,
  readIdentity,
  writeIdentity,
} from '../../../agent/link/identity.ts';
import { joinCluster } from '../../../agent/link/join.ts';
import { createRenewal } from '../../../agent/link/renew.ts';
import { present } from '../../../shared/lib/assert.ts';
import { describeError } from '../../../shared/lib/errors.ts';
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import { addressOf, busUrlOf, formatJoinToken } from '../../../shared/protocol/joining.ts';
import { subjects } from '../../../shared/protocol/subjects.ts';
import { askBus } from '../../../shared/runtime/ask-bus.ts';
import { askCoordinator } from '../../../shared/runtime/ask-coordinator.ts';
import type { Bus } from '../../../shared/runtime/bus.ts';
import { systemClock as clock } from '../../../shared/runtime/clock.ts';
import { createDroppedMessages } from '../../../shared/runtime/dropped-messages.ts';
import { connectNatsBus } from '../../../shared/runtime/nats-bus.ts';
import { agentConfig } from '../../support/agent/agent-config.ts';
import { type BusHost, createBusGroup } from '../../support/bus/bus-group.ts';
import { natsServerProcess } from '../../support/bus/nats-server-process.ts';
import { whenConnected } from '../../support/bus/when-connected.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';

let directory: string;
let a: BusHost;
let b: BusHost;
let c: BusHost;
let leader: Awaited<ReturnType<BusHost['start']>>;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-bus-group-'));
  [a, b, c] = await createBusGroup(directory);
  [leader] = await Promise.all([a.start(), b.start(), c.start()]);
});
afterAll(async () => {
  for (const each of [a, b, c]) await each.stop().then(each.killNats);
  await rm(directory, { recursive: true });
});

const urlsOf = (...hosts: BusHost[]): string[] => hosts.map(({ self }) => busUrlOf(self));

async function joinAt({ self }: BusHost, name: string, secret = leader.secret(), door = leader.door) {
  const config = {
    ...agentConfig(),
    name: name as ServerName,
    natsServers: null,
    stateDirectory: join(directory, name) as AbsolutePath,
    coordinatorPublicKey: join(directory, `${name}.pub`) as AbsolutePath,
  };
  await joinCluster(config, formatJoinToken({ ...door, port: self.joinPort }, secret));
  const read = async () => present(await readIdentity(identityPathOf(config)), 'the identity');
  const write = (identity: Identity) => writeIdentity(identityPathOf(config), identity);
  const accessAt = async (at: BusHost) => ({ ...accessOf(await read(), config), servers: urlsOf(at) });
  return { config, read, write, accessAt };
}
type Joined = Awaited<ReturnType<typeof joinAt>>;

/** Connects to one nats-server, and never to another. */
async function connectOnlyTo(at: BusHost, agent: Joined): Promise<Bus> {
  const bus = await connectNatsBus({ access: await agent.accessAt(at), name: 'test', log: recordLog().log });
  onTestFinished(() => bus.close());
  await whenConnected(bus);
  return bus;
}

/** Runs the link of an agent from before the group, which knows only `at`, until it has learnt the others. */
async function runLinkAt(at: BusHost, agent: Joined) {
  const { coordinators: _, ...single } = await agent.read();
  await agent.write({ ...single, natsServers: urlsOf(at) });
  const { log, records } = recordLog();
  const bus = await connectNatsBus({ access: createAccessFinder(agent.config, log), name: 'test', log });
  const link = { server: agent.config.name, bus, clock, dropped: createDroppedMessages(log, clock.now) };
  const following = followLeader({ ...agent, ...link, log, natsServers: null, redial: () => bus.redial() });
  onTestFinished(() => following.stop().then(() => bus.close()));
  await expect.poll(following.knowsGroup).toBe(true);
  return { bus, messages: () => records.map(({ message }) => message) };
}

async function expectHeard(bus: Bus, { config }: Joined): Promise<void> {
  const nonce = crypto.randomUUID();
  const heard = new Set<string>();
  const end = leader.bus.subscribe(subjects.beat(config.name), ({ data }) =>
    heard.add(Buffer.from(data).toString()),
  );
  const beat = (): boolean => {
    bus.publish(subjects.beat(config.name), Buffer.from(nonce));
    return heard.has(nonce);
  };
  await expect.poll(beat).toBe(true);
  end();
}

test('a server joins at a follower, learns all addresses, and is heard through each', async () => {
  const secret = leader.secret();
  const agent = await joinAt(b, 'new', secret);
  const coordinators = [a, b, c].map(({ self }) => addressOf(self));
  expect(await agent.read()).toMatchObject({ natsServers: urlsOf(a, b, c), coordinators });
  for (const at of [a, b, c]) await expectHeard(await connectOnlyTo(at, agent), agent);
  await expect(joinAt(c, 'second', secret)).rejects.toThrow('used up');
});

test('without a leader, agents stay connected and renew at a follower, and joining says why it fails', async () => {
  const [agent, secret] = [await joinAt(a, 'renewing'), leader.secret()];
  const bus = await connectOnlyTo(a, agent);
  const changes: boolean[] = [];
  bus.onStatus((isConnected) => changes.push(isConnected));
  await a.stop();
  await expect(joinAt(b, 'early', secret)).rejects.toThrow('reaches no leader');
  await agent.write({ ...(await agent.read()), renewAt: 0 });
  const renewal = createRenewal({
    ...agent,
    ...recordLog(),
    clock,
    ask: askCoordinator,
    isConnected: () => true,
  });
  renewal.start();
  await renewal.stop();
  expect(await agent.read()).toMatchObject({ natsServers: urlsOf(a, b, c), door: { port: b.self.joinPort } });
  expect((await agent.read()).renewAt).toBeGreaterThan(Date.now());
  leader = await a.start();
  await expectHeard(bus, agent);
  expect(changes).toEqual([]);
});

test('a client without credentials is refused', async () => {
  const access = { servers: urlsOf(b), certificate: leader.certificate.certificatePem };
  expect(await askBus(access, 'any', '').catch(describeError)).toMatch(/Authorization Violation/i);
});

test('only the certificate of a member opens a route', async () => {
  const { jwt } = await (await joinAt(a, 'curious')).read();
  async function greeting(credentials: ConnectionOptions): Promise<string> {
    const socket = connect({
      host: a.self.host,
      port: a.self.routePort,
      ca: a.member.tls.ca,
      ...credentials,
    });
    return once(socket, 'data')
      .then(String, describeError)
      .finally(() => socket.destroy());
  }
  expect(await greeting(b.member.tls)).toMatch(/^INFO /);
  expect(await greeting({})).toMatch(/alert/);
  // Not even with the key of the certificate that agents trust.
  expect(await greeting({ cert: leader.certificate.certificatePem, key: leader.certificate.keyPem })).toMatch(
    /alert/,
  );
  const socket = connectPlainly(a.self.routePort, a.self.host);
  socket.write(`CONNECT ${JSON.stringify({ jwt })}\r\nPING\r\n`);
  expect(await text(socket).catch(describeError)).not.toMatch(/INFO|PONG/);
});

test('an agent leaves a nats-server that hangs, which carries messages again when it continues', async () => {
  const agent = await joinAt(a, 'frozen');
  const { bus, messages } = await runLinkAt(b, agent);
  b.signalNats('SIGSTOP');
  await whenConnected(bus, false);
  await expectHeard(bus, agent);
  expect(messages()).toContain('no leader is heard on this nats-server, trying the next');
  b.signalNats('SIGCONT');
  await expectHeard(await connectOnlyTo(b, agent), agent);
});

test('routes and addresses follow the group, and an agent leaves a nats-server without a route', async () => {
  const agent = await joinAt(a, 'cut-off');
  const { bus } = await runLinkAt(c, agent);
  const staying = await connectOnlyTo(c, agent);
  for (const { knows } of [a, b]) knows.coordinators = [a.self, b.self];
  c.knows.coordinators = [c.self];
  await whenConnected(bus, false);
  await expectHeard(bus, agent);
  await expect.poll(agent.read).toMatchObject({ natsServers: urlsOf(a, b) });
  expect(staying.isConnected()).toBe(true);
  for (const { knows } of [a, b, c]) knows.coordinators = [a.self, b.self, c.self];
  await expectHeard(staying, agent);
  await expect.poll(agent.read).toMatchObject({ natsServers: urlsOf(a, b, c) });
});

test('a revoked key is refused everywhere, including a nats-server that was down and has an outdated database', async () => {
  const [agent, other] = [await joinAt(a, 'revoked'), await joinAt(a, 'other')];
  const login = async (at: BusHost) => askBus(await agent.accessAt(at), 'any', '').catch(describeError);
  const expectRefused = (at: BusHost) => expect.poll(() => login(at)).toMatch(/Authorization Violation/i);
  expect(await login(c)).toMatch(/Permissions Violation/i);
  const bus = await connectOnlyTo(b, agent);
  await c.stop().then(c.killNats);
  c.knows.leader = null;
  await leader.membership.retire(agent.config.name, 'a test');
  await whenConnected(bus, false);
  expect([agent, other].map(({ config }) => leader.membership.isRevoked(config.name))).toEqual([true, false]);

  c.startNats();
  await expectRefused(c);
  await c.killNats();
  await c.start();
  for (const at of [c, a, b]) await expectRefused(at);
  await expectHeard(await connectOnlyTo(c, other), other);

  // A current database needs no leader.
  await a.stop();
  await b.stop().then(b.killNats).then(b.start);
  await expectRefused(b);
  leader = await a.start();
});

test('a leader whose nats-server stays down uses another one', async () => {
  const agent = await joinAt(a, 'orphan');
  const { bus } = await runLinkAt(a, agent);
  await a.killNats();
  await expectHeard(bus, agent);
});

test('with an external NATS, agents learn its address and all join ports', async () => {
  const nats = await natsServerProcess();
  await nats.start();
  const hosts = await createBusGroup(join(directory, 'external'), nats.url);
  const [first] = hosts;
  onTestFinished(() => first.stop().then(() => nats.kill()));
  const { secret, door } = await first.start();
  const agent = await joinAt(first, 'elsewhere', secret(), door);
  const coordinators = hosts.map(({ self }) => addressOf(self));
  expect(await agent.read()).toMatchObject({ natsServers: [nats.url], natsCertificate: null, coordinators });
});
