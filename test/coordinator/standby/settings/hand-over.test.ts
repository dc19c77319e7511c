// What a new coordinator takes over, with real files.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readCloud } from '../../../../coordinator/disks/openstack/clouds-file.ts';
import { commonSettings } from '../../../../coordinator/standby/common-settings.ts';
import { readOwnSettings, readSettings } from '../../../../coordinator/standby/settings/adopted-settings.ts';
import { acceptOffer, makeOffer, openOwnApi } from '../../../../coordinator/standby/settings/hand-over.ts';

function createHost(settings: (directory: string) => string = () => '') {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-settings-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const [path, state] = [join(directory, 'coordinator.toml'), join(directory, 'state')];
  mkdirSync(state);
  const write = (text: string): void => writeFileSync(path, `state_directory = "${state}"\n${text}`);
  write(settings(directory));
  return {
    ...{ directory, path, write },
    read: () => readSettings(path),
    join: async (leader: { path: string }) =>
      acceptOffer(await makeOffer(await readSettings(leader.path)), await readOwnSettings(path), {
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

test('a certificate that clouds.yaml names is reported as missing', async () => {
  const leader = createLeader('cacert: our-ca.pem');
  expect((await createHost().join(leader)).problems).toEqual([
    expect.stringMatching(/could not create disks: .*our-ca\.pem/),
  ]);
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
