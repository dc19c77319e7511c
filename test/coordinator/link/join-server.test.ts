// The coordinator's door over real TLS, and an agent that joins by it with the real command; and clients that must not get in.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, chown, mkdir, mkdtemp, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { request } from 'node:https';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { identityPathOf, readIdentity } from '../../../agent/link/identity.ts';
import { joinCluster } from '../../../agent/link/join.ts';
import { serveJoins } from '../../../coordinator/link/join-server.ts';
import { type Certificate, ownCertificate } from '../../../coordinator/trust/certificate.ts';
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import { formatJoinToken, type JoinEndpoint } from '../../../shared/protocol/joining.ts';
import { askCoordinator, greetCoordinator } from '../../../shared/runtime/ask-coordinator.ts';
import { agentConfig } from '../../support/agent/agent-config.ts';
import { joinRequest, type MadeMembership, makeMembership } from '../../support/bus/make-membership.ts';
import { freePort } from '../../support/bus/nats-server-process.ts';
import { type LogRecord, recordLog } from '../../support/runtime/log-recorder.ts';

let directory: string;
let certificate: Certificate;
let door: JoinEndpoint;
let made: MadeMembership;
let records: LogRecord[];
let close: () => Promise<void>;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-joins-'));
  certificate = await ownCertificate(join(directory, 'tls'), []);
  ({ door, made, records, close } = await open(certificate));
});
afterAll(async () => {
  await close?.();
  await rm(directory, { recursive: true });
});

async function open(shown: Certificate) {
  const { log, records } = recordLog();
  const made = makeMembership();
  const port = await freePort();
  const { clock, membership } = made;
  const place = { host: '127.0.0.1', port, archivePath: join(directory, 'agent.tar') };
  const close = await serveJoins({ ...place, certificate: shown, membership, clock, log });
  return { door: { host: '127.0.0.1', port, fingerprint: shown.fingerprint }, made, records, close };
}

const configOf = (name: string) => ({
  ...agentConfig(),
  name: name as ServerName,
  stateDirectory: join(directory, name) as AbsolutePath,
  coordinatorPublicKey: join(directory, `${name}.pub`) as AbsolutePath,
});

describe('a server', () => {
  test('that joins has the key of orders, and an identity that other users cannot read', async () => {
    const config = configOf('gluster1');
    await joinCluster(config, ` ${formatJoinToken(door, made.secret())}\n`);
    expect(await readFile(config.coordinatorPublicKey, 'utf8')).toBe('the key of orders');
    const path = identityPathOf(config);
    expect((await stat(path)).mode & 0o777).toBe(0o600);
    const identity = await readIdentity(path);
    expect(identity).toMatchObject({ server: 'gluster1', door, natsServers: ['nats://127.0.0.1:4222'] });
    const jwt = identity?.jwt ?? '';
    expect(await askCoordinator(door, '/renew', { jwt, signature: 'x' })).toMatchObject({ jwt });
  });

  /** Returns the output of `mortar-agent join -` for gluster7, started by the command `before`. */
  async function typeToken(token: string, ...before: string[]): Promise<string> {
    const config = join(directory, 'agent.toml');
    const lines = [
      `name = "gluster7"`,
      `state_directory = "${directory}/gluster7"`,
      `coordinator_public_key = "${directory}/gluster7.pub"`,
    ];
    await writeFile(config, lines.join('\n'));
    const program = join(import.meta.dirname, '../../../agent/main.ts');
    const [file = '', ...args] = [...before, process.execPath, program, 'join', '-', '--config', config];
    const agent = spawn(file, args, { stdio: 'pipe' });
    const said = Promise.all([text(agent.stdout), text(agent.stderr)]);
    agent.stdin.end(`\nmortar-agent join ${token}\n`);
    return (await said).join('');
  }

  test('may read its token where no other user can see it, which a full disk does not use up', async () => {
    const token = formatJoinToken(door, made.secret());
    // No file can grow, as on a full disk.
    expect(await typeToken(token, 'prlimit', '--fsize=0')).toMatch(/has not joined.*the disk is not full/);
    const wrapped = token.replace('/', '/\n  ').replace(/.{9}$/, '\n$&');
    expect(await typeToken(wrapped)).toMatch(/^gluster7 has joined/);
    expect(await readIdentity(join(directory, 'gluster7/agent/identity.json'))).toMatchObject({
      server: 'gluster7',
    });
  });

  test('is told that its token is incomplete as soon as an empty line follows', async () => {
    const half = formatJoinToken(door, made.secret()).slice(0, 60);
    expect(await typeToken(`${half}\n\n${'more text\n'.repeat(1000)}`)).toMatch(/incomplete join token/);
  });

  test.runIf(process.getuid?.() === 0)(
    'whose agent runs already gives it the identity as its own',
    async () => {
      const config = configOf('gluster3');
      const own = dirname(identityPathOf(config));
      await mkdir(own, { recursive: true });
      await chmod(directory, 0o755);
      await chown(own, 65_534, 65_534);
      await joinCluster(config, formatJoinToken(door, made.secret()));
      expect(await stat(identityPathOf(config))).toMatchObject({ uid: 65_534, gid: 65_534 });
      expect([process.geteuid?.(), (await stat(config.coordinatorPublicKey)).uid]).toEqual([0, 0]);
    },
  );

  test('that is refused is told why, and stays what it was', async () => {
    const config = configOf('gluster2');
    const token = formatJoinToken(door, 'A'.repeat(22));
    await expect(joinCluster(config, token)).rejects.toMatchObject({
      code: 'order-refused',
      message: expect.stringMatching(/unknown, used up or expired/),
    });
    expect(await readIdentity(identityPathOf(config))).toBeNull();
    expect(records.at(-1)).toMatchObject({ level: 'warn', message: 'a server was refused' });
  });

  test('that could not keep what it gets does not ask for it, and its token stays good', async () => {
    const secret = made.secret();
    const config = {
      ...configOf('gluster4'),
      coordinatorPublicKey: '/nowhere/coordinator.pub' as AbsolutePath,
    };
    await expect(joinCluster(config, formatJoinToken(door, secret))).rejects.toMatchObject({
      code: 'forbidden',
      message: expect.stringMatching(/run this as root/),
    });
    await joinCluster(configOf('gluster4'), formatJoinToken(door, secret));
  });

  test.each([
    '',
    'nonsense',
    '127.0.0.1:7481/short/short',
    `127.0.0.1:99999/${'A'.repeat(43)}/${'A'.repeat(22)}`,
  ])('with "%s" is told that this is no token', async (token) => {
    await expect(joinCluster(configOf('gluster2'), token)).rejects.toMatchObject({ code: 'bad-input' });
  });

  test('sends nothing to another server in place of the coordinator', async () => {
    const fake = await open(await ownCertificate(join(directory, 'fake'), ['127.0.0.1']));
    const secret = made.secret();
    const token = formatJoinToken({ ...fake.door, fingerprint: door.fingerprint }, secret);
    await expect(joinCluster(configOf('gluster2'), token)).rejects.toMatchObject({
      code: 'bad-output',
      message: expect.stringMatching(/shows another certificate/),
    });
    expect(fake.records).toEqual([]);
    await fake.close();
    // The token was not sent, and is still valid.
    await joinCluster(configOf('gluster2'), formatJoinToken(door, secret));
  });
});

function ask(method: string, path: string, body: string): Promise<{ status: number; body: string }> {
  return new Promise((resolve, reject) => {
    const { host, port } = door;
    const asking = request({
      host,
      port,
      method,
      path,
      ca: certificate.certificatePem,
      servername: 'mortar-coordinator',
    });
    asking.once('error', reject);
    asking.once('response', async (response) =>
      resolve({ status: response.statusCode ?? 0, body: await text(response) }),
    );
    asking.end(body);
  });
}

test.each<[string, string, string, string, number]>([
  ['another method', 'GET', '/join', '', 403],
  ['another path', 'POST', '/etc/passwd', '{}', 403],
  ['no JSON', 'POST', '/join', '{"server":', 403],
  ['a name with a path in it', 'POST', '/join', JSON.stringify(joinRequest('../gluster1', 'x')), 403],
  ['what is no key', 'POST', '/join', JSON.stringify({ ...joinRequest('g9', 'x'), publicKey: '-o' }), 403],
  ['a megabyte', 'POST', '/renew', JSON.stringify({ jwt: 'x'.repeat(1_000_000), signature: '' }), 403],
  ['an invalid credential', 'POST', '/renew', JSON.stringify({ jwt: 'null', signature: '' }), 403],
])('%s is refused, and logged', async (_, method, path, body, status) => {
  const before = records.length;
  const answer = await ask(method, path, body);
  expect([answer.status, Object.keys(JSON.parse(answer.body))]).toEqual([status, ['problem']]);
  expect(records.slice(before)).toMatchObject([{ level: 'warn', fields: { address: '127.0.0.1' } }]);
});

test('the packages are offered only for an hour after they were packed', async () => {
  const download = () => ask('GET', '/agent.tar', '');
  expect((await download()).status).toBe(403);
  const path = join(directory, 'agent.tar');
  await writeFile(path, 'packages');
  await utimes(path, 0, new Date(made.clock.now()));
  await made.clock.advance(59 * 60_000);
  expect(await download()).toEqual({ status: 200, body: 'packages' });
  await made.clock.advance(2 * 60_000);
  expect(await download()).toEqual({ status: 403, body: expect.stringContaining('no packages are offered') });
});

test('connections that say nothing do not keep others from joining, however many there are', async () => {
  const sockets = Array.from({ length: 600 }, () => connect(door.port, door.host).on('error', () => {}));
  await Promise.all(sockets.map((socket) => once(socket, 'connect')));
  expect(await greetCoordinator(door)).toEqual({ at: made.clock.now() });
  for (const socket of sockets) socket.destroy();
});

test('who only looks whether it is there is told the time, as often as they like', async () => {
  const before = records.length;
  for (let count = 0; count < 21; count += 1)
    expect(await greetCoordinator(door)).toEqual({ at: made.clock.now() });
  expect(records.slice(before)).toEqual([]);
});

test('who guesses is not listened to after twenty refusals, and is again a minute later', async () => {
  const guess = JSON.stringify(joinRequest('g9', 'B'.repeat(22)));
  const statuses = new Set<number>();
  for (let count = 0; count < 21; count += 1) statuses.add((await ask('POST', '/join', guess)).status);
  expect([...statuses]).toEqual([403, 429]);
  const good = JSON.stringify(joinRequest('g9', made.secret({ ttlMs: 120_000 })));
  expect((await ask('POST', '/join', good)).status).toBe(429);
  await made.clock.advance(60_000);
  expect((await ask('POST', '/join', good)).status).toBe(200);
});
