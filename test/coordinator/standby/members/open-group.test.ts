// The life of a group, with the commands of its operator: real coordinators, etcds and nats-servers on the IPv6 loopback, if there is one. Each
// test continues with the group of the one before.
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CoordinatorConfig } from '../../../../coordinator/config.ts';
import type { SubvolumeKey } from '../../../../coordinator/core/cluster/subvolume-key.ts';
import { commonSettings } from '../../../../coordinator/standby/common-settings.ts';
import { connectEtcd } from '../../../../coordinator/standby/etcd-client.ts';
import { entryKey, keyRange, keys } from '../../../../coordinator/standby/etcd-keys.ts';
import { askGroup, joinQuestion } from '../../../../coordinator/standby/members/group-questions.ts';
import type { MutualTls } from '../../../../coordinator/standby/own-member.ts';
import { requestPeer } from '../../../../coordinator/standby/peer-request.ts';
import { openStore, type Store } from '../../../../coordinator/store/open-store.ts';
import { fingerprintOf } from '../../../../coordinator/trust/certificate.ts';
import { bundlePrograms } from '../../../../packaging/bundle.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import { version } from '../../../../shared/lib/version.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { parseJoinToken } from '../../../../shared/protocol/joining.ts';
import { parseConfig } from '../../../../shared/runtime/config-file.ts';
import type { Answer } from '../../../support/runtime/coordinator-process.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';
import { createHost, type GroupHost, leaderOf } from '../../../support/standby/coordinator-group.ts';
import { runMortar } from '../../cli/run-mortar.ts';

const address = networkInterfaces().lo?.some((each) => each.address === '::1') ? '::1' : '127.0.0.1';
const directory = mkdtempSync(join(tmpdir(), 'mortar-group-'));
const key = 'films' as SubvolumeKey;
const hour = {
  at: Math.floor(Date.now() / hourMs - 1) * hourMs,
  usedBytes: 1,
  mostUsedBytes: 1,
  sizeBytes: 2,
};
let a: GroupHost;
let b: GroupHost;
let c: GroupHost;
let hosts: GroupHost[] = [];

beforeAll(async () => {
  // Each change of the group restarts coordinators, and a bundle starts faster.
  await bundlePrograms(['coordinator'], directory);
  symlinkSync(join(import.meta.dirname, '../../../../node_modules'), join(directory, 'node_modules'));
  const options = { directory, address, program: [process.execPath, join(directory, 'coordinator.mjs')] };
  [a, b, c] = [
    await createHost('a', options),
    await createHost('b', options),
    await createHost('c', options),
  ];
  hosts = [a, b, c];
  inStore(a, (store) => {
    store.saveHistory({ at: hour.at, samples: [], hours: [{ key, hour }] });
    const member = {
      server: 'gluster1' as ServerName,
      publicKey: `U${'A'.repeat(55)}`,
      joinedAt: 1,
      retiredAt: null,
    };
    store.save({ membership: { tokens: [], members: [member] } });
  });
  await Promise.all(hosts.map((host) => host.powerOn()));
});
afterAll(async () => {
  await Promise.all(hosts.map((host) => host.powerOff()));
  rmSync(directory, { recursive: true });
});

function inStore<T>({ stateDirectory }: GroupHost, use: (store: Store) => T): T {
  const store = openStore({ directory: stateDirectory, log: recordLog().log });
  const result = use(store);
  store.close();
  return result;
}

/** Rejects with the error of the command. */
async function mortar({ url }: GroupHost, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await runMortar(args, { url });
  if (code !== 0) throw new Error(stderr);
  return stdout;
}

const tokenOf = (host: GroupHost) => host.until('a token', () => mortar(host, 'coordinator', 'token'));
const add = (host: GroupHost, token: string) => mortar(host, 'coordinator', 'join', token);
const namesAt = async (host: GroupHost, path: string): Promise<string[]> =>
  (await host.until(path, async (): Promise<Answer[]> => (await host.get(path)).items)).map(
    ({ name }) => name,
  );
const change = (host: GroupHost, name: string) =>
  host.until('a change', () => mortar(host, 'token', 'create', name));
const asideOf = ({ stateDirectory }: GroupHost) => globSync(join(stateDirectory, 'replaced-*/intents.db'));
const fileOf = ({ stateDirectory }: GroupHost, path: string) =>
  readFileSync(join(stateDirectory, path), 'utf8');
const tlsOf = (host: GroupHost, folder: string): MutualTls => ({
  ca: fileOf(host, 'group/authority.pem'),
  cert: fileOf(host, `${folder}/certificate.pem`),
  key: fileOf(host, `${folder}/key.pem`),
});
const isAlone = (host: GroupHost) =>
  host.until(
    `${host.name} to be alone`,
    async () => (await namesAt(host, '/v1/coordinators')).length === 0 && host.programs.size === 0,
  );
const isSeen = (by: GroupHost, { name }: GroupHost, wanted: 'offline' | 'current') =>
  by.until(
    `${name} to be ${wanted}`,
    async () => {
      const { members } = (await by.get('/v1/health')).coordinators;
      const { state, lag } = members.find((each: Answer) => each.name === name);
      return wanted === 'offline' ? state === wanted : ['leader', 'follower'].includes(state) && lag === 0;
    },
    300_000,
  );

test('an agent’s token, the wrong host and a host with servers are refused, and nothing changes', async () => {
  await expect(add(b, await mortar(a, 'join-token', 'create'))).rejects.toThrow('not one for a coordinator');
  await expect(add(b, 'nonsense')).rejects.toThrow('incomplete');
  await expect(add(a, await tokenOf(a))).rejects.toThrow('created the token');
  await expect(add(a, await tokenOf(b))).rejects.toThrow('manages 1 server');
  await expect(mortar(a, 'coordinator', 'remove', 'a')).rejects.toThrow('this is a single coordinator');
  expect(hosts.filter(({ stateDirectory }) => existsSync(join(stateDirectory, 'group')))).toEqual([]);
});

test('an interrupted addition leaves a working cluster and can be repeated, but its token adds no second host', async () => {
  const token = await tokenOf(a);
  const { door, secret } = parseJoinToken(token)!;
  const { join: joinPort, nats: natsPort, peer: peerPort, route: routePort, etcd: etcdPort } = b.ports;
  const place = { name: 'b', host: address, joinPort, natsPort, peerPort, routePort, etcdPort };
  const settings = commonSettings(parseConfig('coordinator.toml', '', CoordinatorConfig));
  await askGroup(door, joinQuestion, () => ({ secret, place, version, settings }));
  await leaderOf([a]);
  await change(a, 'first');
  expect(await mortar(a, 'coordinator', 'list')).toMatch(/^b .* joining +offline/m);

  await expect(add(c, token)).rejects.toThrow('is used');
  expect(await add(b, token)).toContain('Add a third one');
  const joined = await runMortar(['coordinator', 'join', await tokenOf(b)], { url: c.url });
  expect(joined).toMatchObject({ stdout: expect.stringContaining('3 members'), stderr: '' });
  expect(await c.until('a backup', () => mortar(c, 'backup'))).toMatch(/ on [abc]\n.*FILE --alone/);
  expect(asideOf(b)).toHaveLength(1);
  expect(fileOf(c, 'tls/certificate.pem')).toBe(fileOf(a, 'tls/certificate.pem'));
  await expect(mortar(a, 'move', '127.0.0.2')).rejects.toThrow('is not moved');
});

test('etcd is closed to agents, which have no certificate, and even to the one that they trust', async () => {
  for (const [host, port] of [
    ['127.0.0.1', a.ports.etcdClient],
    [address, a.ports.etcd],
  ] as const) {
    const own = tlsOf(a, 'group');
    const ask = async (tls: MutualTls) => {
      const request = { method: 'GET', path: '/version', signal: AbortSignal.timeout(60_000) };
      return (await requestPeer({ host, port, tls, fingerprint: fingerprintOf(own.cert) }, request)).resume()
        .statusCode;
    };
    expect(await ask(tlsOf(b, 'group'))).toBe(200);
    await expect(ask({ ...own, cert: '', key: '' })).rejects.toThrow();
    await expect(ask(tlsOf(a, 'tls'))).rejects.toThrow();
  }
});

test('another one takes over, and the old leader fetches a copy if etcd no longer has what it missed', async () => {
  const old = await leaderOf(hosts);
  await old.powerOff();
  const leader = await leaderOf(hosts);
  await change(leader, 'second');
  expect(await namesAt(leader, '/v1/tokens')).toEqual(expect.arrayContaining(['first', 'second']));
  await isSeen(leader, old, 'offline');
  await expect(mortar(leader, 'coordinator', 'remove', leader.name)).rejects.toThrow('no majority');

  const before = asideOf(old).length;
  const call = connectEtcd({
    url: `https://127.0.0.1:${leader.ports.etcdClient}`,
    ...tlsOf(leader, 'group'),
  });
  const missed = inStore(old, (store) => store.sharedLog.position()!.applied + 2);
  await call('kv/deleterange', keyRange(keys.entries, entryKey(missed + 1)), 60_000);
  const alert = { event: 'finding', severity: 'critical', code: 'no-majority', subject: old.name } as const;
  const news = { ...alert, sentence: 'cut off', remedy: null, at: Date.now(), place: '' };
  const told = [{ id: 'its own alert', news, goneAt: null }];
  inStore(old, (store) => store.localNotifications.saveNotifications({ told }));
  await old.powerOn();
  await isSeen(leader, old, 'current');
  expect(asideOf(old)).toHaveLength(before + 1);
  await old.powerOff();
  const kept = inStore(old, (store) => store.localNotifications.loadNotifications());
  expect(kept.told.map(({ id }) => id)).toContain('its own alert');
  await old.powerOn();
});

test('a survivor continues alone with the history, and the returning majority gives way', async () => {
  await Promise.all(hosts.map((host) => host.powerOff()));
  const restore = (...flags: string[]) =>
    runMortar(['restore', c.stateDirectory, '--state-directory', c.stateDirectory, ...flags]);
  expect((await restore()).stderr).toContain('--alone');
  expect((await restore('--alone')).stdout).toContain('The cluster is frozen');
  expect(inStore(c, (store) => store.usage(key, 0, Date.now()))).toHaveLength(1);
  await c.powerOn();
  await Promise.all([a.powerOn(), b.powerOn()]);
  await Promise.all(hosts.map(isAlone));
  expect(fileOf(a, 'coordinator.pub')).not.toBe(fileOf(c, 'coordinator.pub'));
  await change(c, 'third');
  for (const host of [a, b]) await add(host, await tokenOf(c));
});

test('a dead host and then the leader are removed, which leaves a single coordinator', async () => {
  await b.powerOff();
  await mortar(await leaderOf(hosts), 'coordinator', 'remove', 'b');
  const leader = await leaderOf(hosts);
  const last = leader === a ? c : a;
  await isSeen(leader, last, 'current');
  await mortar(last, 'coordinator', 'remove', leader.name);
  await b.powerOn();
  await Promise.all(hosts.map(isAlone));
  expect(await namesAt(last, '/v1/tokens')).toEqual(['third']);
  for (const removed of [b, leader]) expect(await namesAt(removed, '/v1/tokens')).toEqual([]);
  await change(last, 'fourth');
  await last.until('readiness', () => last.has('/readyz'));
  for (const removed of [b, leader])
    expect((await removed.send('GET', '/readyz')).body.reasons.join()).toContain('was removed');
});
