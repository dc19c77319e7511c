// What a new coordinator takes over, with real files.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readCloud } from '../../../../coordinator/disks/openstack/clouds-file.ts';
import { readSecret } from '../../../../coordinator/notify/read-secret.ts';
import { commonSettings } from '../../../../coordinator/standby/common-settings.ts';
import {
  readOwnSettings,
  readRunningConfig,
} from '../../../../coordinator/standby/settings/adopted-settings.ts';
import { acceptOffer, makeOffer } from '../../../../coordinator/standby/settings/hand-over.ts';
import { openOwnApi } from '../../../../coordinator/standby/settings/own-api.ts';
import { openStore } from '../../../../coordinator/store/open-store.ts';
import { restoreBackup } from '../../../../coordinator/store/restore-backup.ts';
import { ownCertificate } from '../../../../coordinator/trust/certificate.ts';
import { generateSigningKeys } from '../../../../shared/protocol/signing.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';

function createHost(settings: (directory: string) => string = () => '') {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-settings-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const [path, state] = [join(directory, 'coordinator.toml'), join(directory, 'state')];
  mkdirSync(state);
  const write = (text: string): void => writeFileSync(path, `state_directory = "${state}"\n${text}`);
  write(settings(directory));
  return {
    ...{ directory, path, state, write },
    read: () => readRunningConfig(path),
    join: async (leader: { path: string }) =>
      acceptOffer(await makeOffer(await readRunningConfig(leader.path)), await readOwnSettings(path), {
        incoming: state,
        address: '10.0.0.2',
      }),
  };
}

function createLeader(cloudLine = '') {
  return createHost((directory) => {
    const auth = '{ auth_url: "https://cloud.example", username: u, project_id: p, user_domain_id: d }';
    writeFileSync(join(directory, 'clouds.yaml'), `clouds:\n  ours:\n    auth: ${auth}\n    ${cloudLine}\n`);
    writeFileSync(join(directory, 'secure.yaml'), 'clouds: { ours: { auth: { password: hidden } } }');
    writeFileSync(join(directory, 'password'), 'secret');
    return `nats.url = "nats://bus.example"
      notify.email = { host = "mail.example", from = "a@b.example", to = ["c@b.example"], password_file = "${directory}/password" }
      disks = { size = "1GiB", openstack = { cloud = "ours", clouds_file = "${directory}/clouds.yaml" } }`;
  });
}

test('settings and secrets pass from standby to standby, and count as equal, until coordinator.toml sets others', async () => {
  const [first, second, third] = [
    createLeader(),
    createHost(),
    createHost(() => 'notify.page = "https://third"'),
  ];
  const common = commonSettings(await first.read());
  expect((await second.join(first)).problems).toEqual([]);
  rmSync(first.directory, { recursive: true });
  await third.join(second);
  rmSync(second.directory, { recursive: true });

  const config = await third.read();
  expect(commonSettings(config)).toEqual(common);
  expect(config.notify.page).toBe('https://third');
  expect(readFileSync(config.notify.email!.password_file!, 'utf8')).toBe('secret');
  expect(JSON.stringify(await readCloud(config.disks!.openstack!.clouds_file, 'ours'))).toContain('hidden');
  third.write('[notify]');
  expect((await third.read()).notify.email).toBeUndefined();
});

test('a secret that is replaced at its original path counts at once, also for the next join', async () => {
  const [leader, standby, next] = [createLeader(), createHost(), createHost()];
  await standby.join(leader);
  const { notify, disks } = await standby.read();
  writeFileSync(join(leader.directory, 'password'), 'rotated');
  writeFileSync(join(leader.directory, 'secure.yaml'), 'clouds: { ours: { auth: { password: rotated } } }');
  expect(await readSecret(notify.email!.password_file!)).toBe('rotated');
  expect(JSON.stringify(await readCloud(disks!.openstack!.clouds_file, 'ours'))).toContain('rotated');
  await next.join(standby);
  rmSync(leader.directory, { recursive: true });
  expect(await readSecret((await next.read()).notify.email!.password_file!)).toBe('rotated');
});

test('a join names a file of its own host that hides a copy', async () => {
  const [leader, standby] = [createLeader(), createHost()];
  const offer = await makeOffer(await leader.read());
  writeFileSync(join(leader.directory, 'password'), 'another');
  const place = { incoming: standby.state, address: '10.0.0.2' };
  expect((await acceptOffer(offer, await readOwnSettings(standby.path), place)).problems).toEqual([
    expect.stringContaining(`${leader.directory}/password differs from that of the leader`),
  ]);
});

test.each(['relative', 'absolute'])(
  'a certificate that clouds.yaml names by its %s path is copied',
  async (kind) => {
    const [other, second, third] = [createHost(), createHost(), createHost()];
    const leader = createLeader(`cacert: ${kind === 'absolute' ? other.directory : '.'}/our-ca.pem`);
    const file = join((kind === 'absolute' ? other : leader).directory, 'our-ca.pem');
    const { problems } = await createHost().join(leader);
    expect(problems).toEqual([
      expect.stringContaining(`${file} was not copied`),
      expect.stringContaining(`could not create disks: ${file} cannot be read`),
    ]);
    expect(problems.join()).not.toContain('adopted');

    writeFileSync(file, 'our authority');
    expect((await second.join(leader)).problems).toEqual([]);
    for (const { directory } of [other, leader]) rmSync(directory, { recursive: true });
    expect((await third.join(second)).problems).toEqual([]);
    const { tls } = await readCloud((await third.read()).disks!.openstack!.clouds_file, 'ours');
    expect(tls.ca).toBe('our authority');
  },
);

test('a join names each setting of the leader’s API that it lacks', async () => {
  const { certificatePath, keyPath } = await ownCertificate(createHost().state, ['mortar.example']);
  const open = 'http.host = "0.0.0.0"\n';
  const tls = `${open}http.tls = { certificate = "${certificatePath}", key = "${keyPath}" }`;
  const all = `${tls}\nhttp.anonymous = "viewer"\nhttp.names = ["mortar.example"]`;
  const problemsOf = async (own: string, leader: string) =>
    (await createHost(() => own).join(createHost(() => leader))).problems;
  expect(await problemsOf('', all)).toEqual(
    ['the certificate of the leader', 'http.anonymous', 'as mortar.example'].map((part) =>
      expect.stringContaining(part),
    ),
  );
  expect(await problemsOf(tls, open)).toEqual([expect.stringContaining('remove [http.tls] here')]);
  expect(await problemsOf(all, all)).toEqual([]);
});

test('a standby does not link to the page of its leader, and says so', async () => {
  const settings = 'notify = { page = "https://leader", webhooks.chat.url = "https://chat.example" }';
  const [leader, standby] = [createHost(() => settings), createHost()];
  expect((await standby.join(leader)).problems).toEqual([
    expect.stringContaining('notify.page was not copied'),
  ]);
  expect((await standby.read()).notify.page).toBeUndefined();
  expect(commonSettings(await standby.read())).toEqual(commonSettings(await leader.read()));
});

test('the restore of a standby’s directory keeps its settings, in place and on a host with another address', async () => {
  const [leader, standby] = [createLeader(), createHost(() => 'nats.host = "10.0.0.2"')];
  const other = createHost(() => 'nats.host = "10.0.0.3"');
  await standby.join(leader);
  await openOwnApi(await readOwnSettings(standby.path), '10.0.0.2');
  rmSync(leader.directory, { recursive: true });
  const store = openStore({ directory: standby.state, log: recordLog().log });
  store.signingKeys(generateSigningKeys);
  store.close();
  for (const [index, { state, read }] of [standby, other, other].entries()) {
    restoreBackup(standby.state, state, index, { endsGroup: true });
    const { notify, http, nats } = await read();
    expect(await readSecret(notify.email!.password_file!)).toBe('secret');
    expect(statSync(notify.email!.password_file!).mode & 0o077).toBe(0);
    expect(http.host).toBe(nats.host);
  }
});

test.each([
  ['', '0.0.0.0'],
  ['nats.host = "10.0.0.2"', '10.0.0.2'],
  ['http.host = "127.0.0.1"', '127.0.0.1'],
  ['http.anonymous = "viewer"', '127.0.0.1'],
  ['http.tls = { certificate = "/c.pem", key = "/k.pem" }', '127.0.0.1'],
])('with "%s", the API of a member listens on %s', async (settings, host) => {
  const [founder, standby] = [createHost(() => settings), createHost(() => settings)];
  await openOwnApi(await readOwnSettings(founder.path), '10.0.0.2');
  const { problems } = await standby.join(createHost(() => 'http.host = "10.0.0.1"'));
  for (const each of [founder, standby]) expect((await each.read()).http.host).toBe(host);
  expect(problems).toHaveLength(host === '127.0.0.1' ? 1 : 0);
});

test('a standby keeps its API on the loopback if its leader does', async () => {
  const standby = createHost();
  expect(await standby.join(createHost())).toEqual({ adopted: [], problems: [] });
  expect((await standby.read()).http.host).toBe('127.0.0.1');
});
