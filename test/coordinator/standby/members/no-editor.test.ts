// A group whose standbys get their settings from the join, and whose clients get its addresses from a token. Each test continues with the group
// of the one before.
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import {
  chmodSync,
  copyFileSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { afterAll, expect, test } from 'vitest';
import { restoreBackup } from '../../../../coordinator/store/restore-backup.ts';
import type { Answer } from '../../../support/runtime/coordinator-process.ts';
import { mortar, tokenOf, useHosts } from '../../../support/standby/bundled-group.ts';
import { type GroupHost, leaderOf } from '../../../support/standby/coordinator-group.ts';
import { runMortar } from '../../cli/run-mortar.ts';

const { directory, startHost } = useHosts();
const key = Buffer.alloc(32, 7);
const [secretFile, backup] = [join(directory, 'hook.key'), join(directory, 'before-the-group.db')];
const home = { XDG_CONFIG_HOME: join(directory, 'config'), XDG_STATE_HOME: join(directory, 'learned') };
/** With TLS. */
const openApi = 'host = "0.0.0.0"';
let signedCount = 0;
const receiver = createServer(async (request, response) => {
  const { 'webhook-id': id, 'webhook-timestamp': at, 'webhook-signature': signature } = request.headers;
  const expected = createHmac('sha256', key)
    .update(`${id}.${at}.${await text(request)}`)
    .digest('base64');
  if (signature === `v1,${expected}`) signedCount += 1;
  response.end();
});
afterAll(() => receiver.close().closeAllConnections());

let a: GroupHost;
let b: GroupHost;
let c: GroupHost;
const urlOf = ({ ports }: GroupHost): string => `https://127.0.0.1:${ports.http}`;
const add = async (host: GroupHost) =>
  runMortar(['coordinator', 'join', await tokenOf(a)], { url: host.url });

/** Returns the variables of the printed lines, once they have the addresses of `hosts`. */
function printedLines(...hosts: GroupHost[]): Promise<Record<string, string>> {
  return a.until('all addresses', async () => {
    const printed = await mortar(a, 'token', 'create', `user${Date.now()}`, '--role', 'admin');
    const lines = Object.fromEntries(
      [...printed.matchAll(/^export (\w+)='?([^'\n]*)/gm)].map((found) => found.slice(1)),
    );
    return lines.MORTAR_URL === hosts.map(urlOf).join() && lines;
  });
}

test('a join copies the settings and their secrets, and names what it cannot copy', async () => {
  await once(receiver.listen(0, '127.0.0.1'), 'listening');
  const hook = `url = "http://127.0.0.1:${(receiver.address() as AddressInfo).port}/"`;
  writeFileSync(secretFile, key.toString('base64'));
  const settings = [
    ...[openApi, '[notify.webhooks.signed]', hook, `secret_file = "${secretFile}"`],
    ...['[notify.webhooks.broken]', hook, `secret_file = "${directory}/lost.key"`],
    ...['[disks]', `command = "${directory}/make-disk"`, 'size = "1GiB"'],
  ];
  [a, b] = await Promise.all([startHost('a', { settings }), startHost('b', { settings: [openApi] })]);
  copyFileSync((await a.send('POST', '/v1/backups')).body.file, backup);

  const { stdout, stderr } = await add(b);
  expect(stdout).toContain(`Copied from the leader: [notify], [disks], ${secretFile}.`);
  expect(stderr).toContain('lost.key was not copied, because the leader cannot read it');
  expect(stderr).toContain(`install the program ${directory}/make-disk here`);
  const copies = globSync(join(b.stateDirectory, 'adopted/**'));
  expect(copies).toContain(join(b.stateDirectory, 'adopted/files', secretFile));
  expect(copies.filter((path) => (statSync(path).mode & 0o077) !== 0)).toEqual([]);
});

test('the command learns of a later standby, whose own settings were in the way until they were removed', async () => {
  const lines = await printedLines(a, b);
  expect((await runMortar(['contexts', 'add', 'office'], { env: { ...home, ...lines } })).stdout).toContain(
    'current',
  );

  const settings = [openApi, '[notify]'];
  c = await startHost('c', { settings });
  expect((await add(c)).stderr).toContain('differs from that of the leader in [notify]: remove');
  const config = join(directory, 'c/coordinator.toml');
  writeFileSync(config, readFileSync(config, 'utf8').replace(`${settings.pop()}\n`, ''));
  expect((await add(c)).stdout).toContain('3 members');

  await printedLines(a, b, c);
  await runMortar(['status'], { env: home });
  expect((await runMortar(['contexts'], { env: home })).stdout).toContain(urlOf(c));
  const [learned = ''] = globSync(join(home.XDG_STATE_HOME, 'mortar/*'));
  chmodSync(learned, 0o666);
  expect((await runMortar(['contexts'], { env: home })).stdout).not.toContain(urlOf(c));
  chmodSync(learned, 0o600);
});

test('a backup from before the group is refused on another host', async () => {
  const other = join(directory, 'other');
  mkdirSync(other);
  const { stderr } = await runMortar(['restore', backup, '--state-directory', other]);
  expect(stderr).toContain('now has a group of coordinators, which runs at 127.0.0.1');
  expect(readdirSync(other)).toEqual([]);
});

test('after the loss of the leader, the printed lines work, the list shows it, and a standby signs alerts', async () => {
  const env = { ...home, ...(await printedLines(a, b, c)) };
  // The leader looks at its standbys twice in a second.
  await setTimeout(1_000);
  await a.until('standbys that know the token', async () =>
    (await a.get('/v1/health')).coordinators.members.every(({ lag }: Answer) => lag === 0),
  );
  await a.powerOff();
  rmSync(secretFile);
  const { code, stderr } = await runMortar(['token', 'create', 'meanwhile'], { env });
  expect(code, stderr).toBe(0);
  const leader = await leaderOf([b, c]);
  await leader.until('a dead host in the list', async () => {
    const { stdout } = await runMortar(['coordinator', 'list'], { env });
    return /^a .* offline /m.test(stdout) && new RegExp(`^${leader.name} .* leader `, 'm').test(stdout);
  });
  expect(JSON.stringify(await leader.get('/v1/findings'))).not.toContain('differs from');
  const before = signedCount;
  const tested = await runMortar(['notify', 'test', 'signed'], { env });
  expect(tested.stdout, tested.stderr).toBe('signed: delivered\n');
  expect(signedCount).toBeGreaterThan(before);
});

test('restored at the address of the lost member, that backup gives way to the group', async () => {
  rmSync(a.stateDirectory, { recursive: true });
  mkdirSync(a.stateDirectory);
  restoreBackup(backup, a.stateDirectory, Date.now());
  // It may restart before it first answers.
  await a.powerOn().catch(() => null);
  await a.until('its step back', async () =>
    (await mortar(a, 'journal')).includes('has set its state aside'),
  );
  expect((await a.send('GET', '/readyz')).status).toBe(503);
  expect(globSync(join(a.stateDirectory, 'replaced-*/intents.db'))).toHaveLength(1);
});

test('a context whose addresses are all gone still reaches the learned one', async () => {
  await b.powerOff();
  expect((await runMortar(['coordinator', 'list', '-o', 'name'], { env: home })).stdout).toBe('a\nb\nc\n');
});
