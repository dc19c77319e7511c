// Law 20 for standbys, with real coordinators, etcd, NATS and agents: nothing on the disk of a removed one opens anything.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { expect, test } from 'vitest';
import { createBusAuthority } from '../../../../coordinator/link/bus-authority.ts';
import { issueCertificate } from '../../../../coordinator/standby/group-certificates.ts';
import { openStore } from '../../../../coordinator/store/open-store.ts';
import { fingerprintOf } from '../../../../coordinator/trust/certificate.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { decodeMessage, type SignedOrder } from '../../../../shared/protocol/messages.ts';
import { generateSigningKeys, signerOf, signNotice } from '../../../../shared/protocol/signing.ts';
import { subjects } from '../../../../shared/protocol/subjects.ts';
import { askCoordinator } from '../../../../shared/runtime/ask-coordinator.ts';
import { connectNatsBus } from '../../../../shared/runtime/nats-bus.ts';
import { createNkey, signWithNkey } from '../../../../shared/runtime/nkey.ts';
import { whenConnected } from '../../../support/bus/when-connected.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';
import { mortar, tokenOf, useHosts } from '../../../support/standby/bundled-group.ts';
import { type GroupHost, leaderOf } from '../../../support/standby/coordinator-group.ts';
import { isRefused, joinAgent } from '../../../support/standby/joined-agent.ts';
import { runMortar } from '../../cli/run-mortar.ts';

const { startHost } = useHosts();
const { log } = recordLog();
const fileOf = ({ stateDirectory }: GroupHost, path: string) =>
  readFileSync(join(stateDirectory, path), 'utf8');

/** Returns a function that lists what the disk of `host`, which is off, opens at another one. */
async function useDiskOf(host: GroupHost) {
  const store = openStore({ directory: host.stateDirectory, log });
  const [group, signingKeys] = [store.group.load()!, store.signingKeys(generateSigningKeys)];
  const bus = createBusAuthority(JSON.parse(store.knownSecret('bus-keys')!));
  store.close();
  const issued = await issueCertificate(group.authority, { name: 'issued', host: '127.0.0.1' });
  const certificates = {
    own: { cert: fileOf(host, 'group/certificate.pem'), key: fileOf(host, 'group/key.pem') },
    issued: { cert: issued.certificatePem, key: issued.keyPem },
  };
  const certificate = fileOf(host, 'tls/certificate.pem');
  const { seed, publicKey } = createNkey('User');
  const jwt = await bus.admit('stranger' as ServerName, publicKey, Date.now() + 3_600_000);

  async function answers(port: number, tls: object): Promise<boolean> {
    const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false, ...tls });
    socket.write('GET /version HTTP/1.1\r\nHost: mortar\r\n\r\n');
    const first = Promise.race([once(socket, 'data').then(String), once(socket, 'close').then(() => '')]);
    return /^(HTTP|INFO)/.test(await first.catch(describeError).finally(() => socket.destroy()));
  }

  return async (at: GroupHost): Promise<string[]> => {
    const login = { servers: [`tls://127.0.0.1:${at.ports.nats}`], certificate };
    const door = { host: '127.0.0.1', port: at.ports.join, fingerprint: fingerprintOf(certificate) };
    const signature = signWithNkey(seed, Buffer.from(jwt)).toString('base64');
    const opened: Record<string, boolean> = {
      bus: !(await isRefused({ ...login, user: await bus.ownUser('account') })),
      accounts: !(await isRefused({ ...login, user: await bus.ownUser('system') })),
      renewal: await askCoordinator(door, '/renew', { jwt, signature }).then(Boolean, () => false),
      orders: signerOf(signNotice(signingKeys), fileOf(at, 'coordinator.pub')) !== null,
    };
    for (const port of at.programs.size === 0 ? [] : (['etcd', 'etcdClient', 'route', 'peer'] as const))
      for (const [which, tls] of Object.entries(certificates))
        opened[`${port} ${which}`] = await answers(at.ports[port], tls);
    return Object.keys(opened).filter((name) => opened[name]);
  };
}

const add = async (host: GroupHost, to: GroupHost) => mortar(host, 'coordinator', 'join', await tokenOf(to));

test('a removed standby opens nothing, while agents and the group continue', async () => {
  const [a, b, c, d] = [
    await startHost('a'),
    await startHost('b'),
    await startHost('c'),
    await startHost('d'),
  ];
  for (const host of [b, c]) await add(host, a);
  const [online, offline] = [await joinAgent(a, 'online'), await joinAgent(a, 'offline')];
  online.start();
  await online.isOnlineAt(a);
  await c.powerOff();
  const opened = await useDiskOf(c);
  await leaderOf([a, b]);
  expect(await opened(a)).toHaveLength(12);
  await mortar(a, 'server', 'forget', 'stranger');

  const before = await online.access();
  await mortar(a, 'coordinator', 'remove', 'c');
  for (const host of [a, b]) await expect.poll(() => opened(host)).toEqual([]);
  expect(await isRefused(before)).toBe(true);
  await expect.poll(async () => isRefused(await online.access())).toBe(false);

  // An agent that was off returns, and hears of the new key before any order.
  offline.start();
  await offline.isOnlineAt(await leaderOf([a, b]));
  const listener = await connectNatsBus({ access: await offline.access(), name: 'test', log });
  const notices: SignedOrder[] = [];
  listener.subscribe(subjects.bundle(offline.config.name), ({ data }) => {
    const decoded = decodeMessage('bundle', data);
    if (decoded.ok) notices.push(decoded.body);
  });
  await whenConnected(listener);

  // A member of the new authority works beside the old ones, and takes over with one of them.
  await add(d, a);
  const leader = await leaderOf([a, b, d]);
  await leader.stop('SIGKILL');
  const trusted = readFileSync(offline.config.coordinatorPublicKey, 'utf8');
  await expect
    .poll(() => notices.map((notice) => signerOf(notice, trusted)))
    .toContain(fileOf(d, 'coordinator.pub'));
  await listener.close();
  await a.powerOff();
  await online.isOnlineAt(await leaderOf([b, d]));
  expect(await opened(d)).toEqual([]);

  // So does a second removal, and a restore that ends the group.
  const openedByFirst = await useDiskOf(a);
  await mortar(b, 'coordinator', 'remove', 'a');
  for (const host of [b, d]) await expect.poll(() => openedByFirst(host)).toEqual([]);
  await Promise.all([b.powerOff(), d.powerOff()]);
  const openedByLost = await useDiskOf(b);
  await runMortar(['restore', d.stateDirectory, '--state-directory', d.stateDirectory, '--alone']);
  await d.powerOn();
  await mortar(d, 'coordinator', 'replace-key');
  expect(await openedByLost(d)).toEqual([]);
  await mortar(d, 'server', 'confirm', 'online');
  await online.isOnlineAt(d);
});
