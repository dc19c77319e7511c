// Law 20 for backups, with the real coordinator, its bus and agents: access that ended after a backup does not return with it.
import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import BetterSqlite from 'better-sqlite3';
import { expect, test } from 'vitest';
import { mortar, useHosts } from '../../support/standby/bundled-group.ts';
import type { GroupHost } from '../../support/standby/coordinator-group.ts';
import { isRefused, joinAgent } from '../../support/standby/joined-agent.ts';
import { runMortar } from '../cli/run-mortar.ts';

const { directory, startHost } = useHosts();

async function backUp(host: GroupHost): Promise<string> {
  const file = join(directory, `${host.name}.db`);
  copyFileSync((await host.send('POST', '/v1/backups', {})).body.file, file);
  return file;
}

async function restore(host: GroupHost, file: string, on: 'a new host' | 'the same host'): Promise<string> {
  await host.powerOff();
  if (on === 'a new host') rmSync(host.stateDirectory, { recursive: true });
  mkdirSync(host.stateDirectory, { recursive: true });
  const { stdout } = await runMortar([
    'coordinator',
    'restore',
    file,
    '--state-directory',
    host.stateDirectory,
  ]);
  await host.powerOn();
  return stdout;
}

const waitingAt = async (host: GroupHost): Promise<string[]> =>
  JSON.parse(await mortar(host, 'server', 'confirm', '--json')).items.map(
    ({ name }: { name: string }) => name,
  );

test('on a new host, every server stays out until it is confirmed', async () => {
  const host = await startHost('lost');
  const [kept, forgotten] = [await joinAgent(host, 'kept'), await joinAgent(host, 'forgotten')];
  const file = await backUp(host);
  const [later, brief] = [await joinAgent(host, 'later'), await joinAgent(host, 'brief')];
  for (const name of ['forgotten', 'brief']) await mortar(host, 'server', 'forget', name);

  expect(await restore(host, file, 'a new host')).toMatch(/Unconfirmed: 2 servers.*mortar server confirm/s);
  for (const agent of [kept, forgotten, later, brief])
    expect(await isRefused(await agent.access())).toBe(true);
  for (const agent of [kept, forgotten, later]) agent.start();
  await expect.poll(() => waitingAt(host)).toEqual(['forgotten', 'kept', 'later']);
  await expect.poll(() => mortar(host, 'findings', '--json')).toContain('forgotten, kept and later');
  await mortar(host, 'thaw');
  // A second attempt does not take the first as a confirmation.
  await restore(host, file, 'the same host');
  expect(await waitingAt(host)).toEqual(['forgotten', 'kept', 'later']);
  expect((await host.get('/v1/servers')).items).toEqual([]);

  await mortar(host, 'server', 'forget', 'forgotten');
  await expect(mortar(host, 'server', 'confirm', 'kept', 'forgotten')).rejects.toThrow(
    'forgotten does not wait',
  );
  expect(await mortar(host, 'server', 'confirm', '--all')).toContain('Confirmed 2 servers');
  for (const agent of [kept, later]) await agent.isOnlineAt(host);
  for (const agent of [forgotten, brief]) expect(await isRefused(await agent.access())).toBe(true);
  expect(await waitingAt(host)).toEqual([]);
});

test('on the same host, the replaced state says who is in', async () => {
  const host = await startHost('same');
  const [kept, forgotten] = [await joinAgent(host, 'kept'), await joinAgent(host, 'forgotten')];
  const file = await backUp(host);
  const later = await joinAgent(host, 'later');
  await mortar(host, 'server', 'forget', 'forgotten');
  expect(await restore(host, file, 'the same host')).not.toContain('confirm');
  const refusals = [kept, later, forgotten].map(async (agent) => isRefused(await agent.access()));
  expect(await Promise.all(refusals)).toEqual([false, false, true]);
});

test('a state that is older than the backup vouches for no server', async () => {
  const host = await startHost('stale');
  await joinAgent(host, 'forgotten');
  const old = await backUp(host);
  await host.powerOff();
  await host.powerOn();
  const { file } = (await host.send('POST', '/v1/backups', {})).body;
  await host.powerOff();
  copyFileSync(old, join(host.stateDirectory, 'intents.db'));
  expect(await restore(host, file, 'the same host')).toContain('Unconfirmed: 1 server');
});

test('the thaw names the clients and keys of the backup, and waits for a yes', async () => {
  const host = await startHost('shares');
  const file = await backUp(host);
  const keys = [{ name: 'laptop', secret: 'a'.repeat(40), createdAt: 1, createdBy: 'ann' }];
  const shares = [
    { name: 'photos', volume: 'films', size: 1e9, allow: ['10.0.5.7'], nfs: false, rootSquash: false, keys },
  ];
  const backup = new BetterSqlite(file);
  const sharing = { shares, changes: { deleted: [], adopted: [], changedAt: 1 } };
  backup.prepare("INSERT INTO meta VALUES ('shares', ?)").run(JSON.stringify(sharing));
  backup.close();
  await restore(host, file, 'a new host');

  await mortar(host, 'freeze', '--reason', 'another reason');
  await expect(mortar(host, 'thaw')).rejects.toThrow(
    /photos admits 10\.0\.5\.7.*S3 keys laptop.*thaw --yes/s,
  );
  const settings = await host.get('/v1/cluster');
  expect((await host.send('PUT', '/v1/cluster', { ...settings, isFrozen: false })).status).toBe(409);
  await host.send('DELETE', '/v1/shares/photos/keys/laptop', {});
  await expect(mortar(host, 'thaw')).rejects.toThrow(/10\.0\.5\.7\.\nmortar: Remove/);
  await mortar(host, 'thaw', '--yes');
  await mortar(host, 'freeze');
  expect(await mortar(host, 'thaw')).toContain('resumed');
});
