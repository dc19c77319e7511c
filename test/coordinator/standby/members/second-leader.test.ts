// The first member of a group: after a join that fails, and after its return to a backup from before the group. Each test continues with the
// hosts of the one before.
import { copyFileSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CoordinatorConfig } from '../../../../coordinator/config.ts';
import { commonSettings } from '../../../../coordinator/standby/common-settings.ts';
import { askGroup, joinQuestion } from '../../../../coordinator/standby/members/group-questions.ts';
import { readAdopted } from '../../../../coordinator/standby/settings/adopted-settings.ts';
import { closeUnusedApi } from '../../../../coordinator/standby/settings/own-api.ts';
import { restoreBackup } from '../../../../coordinator/store/restore-backup.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import { version } from '../../../../shared/lib/version.ts';
import { parseJoinToken } from '../../../../shared/protocol/joining.ts';
import { parseConfig } from '../../../../shared/runtime/config-file.ts';
import { mortar, tokenOf, useHosts } from '../../../support/standby/bundled-group.ts';
import { type GroupHost, leaderOf } from '../../../support/standby/coordinator-group.ts';
import { runMortar } from '../../cli/run-mortar.ts';

const { directory, startHost } = useHosts();
const [backup, snapshot] = [join(directory, 'before-the-group.db'), join(directory, 'snapshot')];
let a: GroupHost;
let b: GroupHost;
let c: GroupHost;

const isSingle = (host: GroupHost) =>
  host.until(`${host.name} to be single`, async () =>
    (await mortar(host, 'coordinator', 'list')).includes('single coordinator'),
  );
const warnsOfGroup = (host: GroupHost) =>
  host.until('the finding', async () =>
    JSON.stringify(await host.get('/v1/findings')).includes('second-leader'),
  );

/** Until its next start. With anonymous readers, the API would stay closed. */
function requireTokens(): void {
  const config = join(directory, 'a/coordinator.toml');
  writeFileSync(config, readFileSync(config, 'utf8').replace('anonymous = "viewer"', ''));
}

async function reinstall(fill: (stateDirectory: string) => unknown): Promise<void> {
  await a.powerOff();
  rmSync(a.stateDirectory, { recursive: true });
  mkdirSync(a.stateDirectory);
  fill(a.stateDirectory);
}

test('the token announces that the API opens, and a join that fails closes it again', async () => {
  [a, b, c] = await Promise.all([startHost('a'), startHost('b'), startHost('c')]);
  copyFileSync((await a.send('POST', '/v1/backups')).body.file, backup);
  requireTokens();
  const { stdout, stderr } = await runMortar(['coordinator', 'token'], { url: a.url });
  expect(stderr).toContain('opens the API of this coordinator to other hosts');
  const { door, secret } = parseJoinToken(stdout.trim().split(' ').at(-1)!)!;
  const { join: joinPort, nats: natsPort, peer: peerPort, route: routePort, etcd: etcdPort } = b.ports;
  const place = { name: 'b', host: '127.0.0.1', joinPort, natsPort, peerPort, routePort, etcdPort };
  const settings = commonSettings(parseConfig('coordinator.toml', '', CoordinatorConfig));
  await askGroup(door, joinQuestion, () => ({ secret, place, version, settings }));
  await leaderOf([a]);
  expect(Object.keys(await readAdopted(a.stateDirectory))).toEqual(['http.host']);

  await mortar(a, 'coordinator', 'remove', 'b');
  await isSingle(a);
  expect(await readAdopted(a.stateDirectory)).toEqual({});
});

test('a snapshot from after a restore with --alone does not end the group that began later', async () => {
  await reinstall((state) => restoreBackup(backup, state, Date.now(), { endsGroup: true }));
  cpSync(a.stateDirectory, snapshot, { recursive: true });
  await a.powerOn();
  requireTokens();
  for (const host of [b, c]) await mortar(host, 'coordinator', 'join', await tokenOf(a));
  expect(await closeUnusedApi(a.stateDirectory)).toBe(false);
  expect(Object.keys(await readAdopted(a.stateDirectory))).toEqual(['http.host']);
  await reinstall((state) => cpSync(snapshot, state, { recursive: true }));
  await a.powerOn();
  await warnsOfGroup(a);
  await leaderOf([b, c]);
});

test('a group that calls more than a day after a restore is a finding', async () => {
  await reinstall((state) => restoreBackup(backup, state, Date.now() - 2 * dayMs));
  await a.powerOn();
  await warnsOfGroup(a);
});

test('after a restore with --alone, the members of a group that it does not know set their state aside', async () => {
  await Promise.all([b.powerOff(), c.powerOff()]);
  await reinstall((state) => restoreBackup(backup, state, Date.now(), { endsGroup: true }));
  await a.powerOn();
  await Promise.all([b.powerOn(), c.powerOn()]);
  for (const host of [b, c]) {
    await isSingle(host);
    expect(await mortar(host, 'journal')).toContain('was removed from its group');
  }
});
