// With the real nats-server, closed as the coordinator closes it: who gets in, what each may say and hear, and who is put out.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { BusMember } from '../../../coordinator/core/pool/admit-member.ts';
import { createBusAuthority, createBusKeys, tlsLine } from '../../../coordinator/link/bus-authority.ts';
import { type NatsServer, startNatsServer } from '../../../coordinator/link/nats-server.ts';
import { type Certificate, ownCertificate } from '../../../coordinator/trust/certificate.ts';
import { findNatsServer } from '../../../packaging/nats-server.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { subjects } from '../../../shared/protocol/subjects.ts';
import type { Bus } from '../../../shared/runtime/bus.ts';
import type { BusAccess } from '../../../shared/runtime/bus-access.ts';
import { connectNatsBus } from '../../../shared/runtime/nats-bus.ts';
import { createNkey } from '../../../shared/runtime/nkey.ts';
import { freePort, natsServerProcess } from '../../support/bus/nats-server-process.ts';
import { whenConnected } from '../../support/bus/when-connected.ts';
import { type LogRecord, recordLog } from '../../support/runtime/log-recorder.ts';

const [g1, g2] = ['g1', 'g2'] as ServerName[] as [ServerName, ServerName];
const authority = createBusAuthority(createBusKeys());
const soon = () => Date.now() + 60_000;
const nothing = new Uint8Array();

let directory: string;
let certificate: Certificate;
let nats: NatsServer;
let port: number;
let access: string[];
let coordinator: Bus;
/** What the coordinator's log has of its nats-server. */
const { log: serverLog, records: serverRecords } = recordLog();
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-bus-'));
  certificate = await ownCertificate(join(directory, 'tls'), []);
  port = await freePort();
  access = [tlsLine(certificate), ...(await authority.serverLines(join(directory, 'jwts'), []))];
  nats = await start();
  coordinator = (await connected({ user: await authority.ownUser('account') })).bus;
});
afterAll(async () => {
  await coordinator?.close();
  await nats?.stop();
  await rm(directory, { recursive: true });
});

async function start(): Promise<NatsServer> {
  const binary = await findNatsServer();
  return startNatsServer({
    ...{ binary, stateDirectory: directory, host: '127.0.0.1', port, access, log: serverLog },
  });
}

const accessOf = (more: Partial<BusAccess>): BusAccess => ({
  servers: [`tls://127.0.0.1:${port}`],
  certificate: certificate.certificatePem,
  ...more,
});

async function connected(more: Partial<BusAccess>): Promise<{ bus: Bus; records: LogRecord[] }> {
  const { log, records } = recordLog();
  const bus = await connectNatsBus({ access: accessOf(more), name: 'test', log });
  await whenConnected(bus);
  return { bus, records };
}

async function agentOf(server: ServerName, until = soon()) {
  const { seed, publicKey } = createNkey('User');
  const user = { seed, jwt: await authority.admit(server, publicKey, until) };
  // By a clock that was an hour ahead when the credential was given, and has been set back since.
  const member: BusMember = { publicKey, server, joinedAt: 0, retiredAt: Date.now() - 3_600_000 };
  return { user, member };
}

/** Resolves when `reason` was logged; a dial that is refused may say at first only that its socket was closed. */
const saysOf = (records: readonly LogRecord[], reason: RegExp) =>
  expect.poll(() => JSON.stringify(records)).toMatch(reason);

test('an agent is heard under its own name alone, and hears its own orders alone', async () => {
  const heard: string[] = [];
  const end = coordinator.subscribe('mortar.>', ({ subject }) => heard.push(subject));
  await coordinator.flush();
  const { user } = await agentOf(g1);
  const { bus, records } = await connected({ user });
  const got: string[] = [];
  for (const pattern of [subjects.order(g1), subjects.order(g2), 'mortar.v1.report.*', 'mortar.>', '>'])
    bus.subscribe(pattern, ({ subject }) => got.push(`${pattern} ${subject}`));
  await bus.flush();
  for (const subject of [
    subjects.report(g2),
    subjects.order(g2),
    subjects.bundle(g1),
    subjects.rumour(g2, null),
    subjects.probed(g2, g2),
    subjects.report(g1),
  ])
    bus.publish(subject, nothing);
  await bus.flush();
  for (const server of [g1, g2]) coordinator.publish(subjects.order(server), nothing);
  await coordinator.flush();
  await bus.flush();
  expect(heard).toEqual([subjects.report(g1), subjects.order(g1), subjects.order(g2)]);
  expect(got).toEqual([`${subjects.order(g1)} ${subjects.order(g1)}`]);
  expect(records.filter(({ level }) => level === 'warn').length).toBeGreaterThan(3);
  await saysOf(serverRecords, /Subscription Violation/);
  await saysOf(serverRecords, /Publish Violation/);
  end();
  await bus.close();
});

test.each<[string, () => Promise<Partial<BusAccess>>, RegExp]>([
  ['a client without an identity', async () => ({}), /authori[sz]ation/i],
  [
    'one with a credential of another cluster',
    async () => ({ user: await createBusAuthority(createBusKeys()).ownUser('account') }),
    /authori[sz]ation/i,
  ],
  [
    'one whose credential has expired',
    async () => agentOf(g1, Date.now() - 5_000),
    /authori[sz]ation|expired/i,
  ],
  [
    'one with the JWT of another and a key of its own',
    async () => ({ user: { jwt: (await agentOf(g2)).user.jwt, seed: createNkey('User').seed } }),
    /authori[sz]ation/i,
  ],
])('%s is not let in, and logged', async (_, access, reason) => {
  const { log, records } = recordLog();
  serverRecords.length = 0;
  const bus = await connectNatsBus({ access: accessOf(await access()), name: 'test', log });
  await saysOf(records, reason);
  await saysOf(serverRecords, /authentication error/);
  expect(bus.isConnected()).toBe(false);
  await bus.close();
});

test('an agent tells nothing to a bus that has another certificate, or none', async () => {
  const other = await ownCertificate(join(directory, 'other'), ['127.0.0.1']);
  const open = await natsServerProcess();
  await open.start();
  const { user } = await agentOf(g1);
  for (const access of [
    accessOf({ user, certificate: other.certificatePem }),
    accessOf({ user, servers: [open.url] }),
  ]) {
    const { log, records } = recordLog();
    const bus = await connectNatsBus({ access, name: 'test', log });
    await expect.poll(() => records.length).toBeGreaterThan(0);
    expect(bus.isConnected()).toBe(false);
    await bus.close();
  }
  await open.kill();
});

test('who is revoked is off the bus at once and stays off, also after a restart; others stay', async () => {
  const [one, other] = [await agentOf(g1), await agentOf(g2)];
  const [retired, staying] = [await connected(one), await connected(other)];
  const losses: boolean[] = [];
  staying.bus.onStatus((isConnected) => losses.push(isConnected));
  await authority.revoke(accessOf({}), [one.member]);
  await whenConnected(retired.bus, false);
  await expect.poll(() => retired.records.length).toBeGreaterThan(2);
  expect(retired.bus.isConnected()).toBe(false);
  expect(losses).toEqual([]);

  await nats.stop();
  // As after a crash: with the configuration of its first start, which does not know who was revoked since.
  nats = await start();
  await whenConnected(staying.bus);
  const { log, records } = recordLog();
  const again = await connectNatsBus({ access: accessOf(one), name: 'test', log });
  await saysOf(records, /authori[sz]ation/i);
  expect([again.isConnected(), retired.bus.isConnected()]).toEqual([false, false]);
  for (const bus of [again, retired.bus, staying.bus]) await bus.close();
});
