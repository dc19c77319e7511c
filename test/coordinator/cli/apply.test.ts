// `mortar apply` and `mortar export` against a real, listening API over the real loop.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { VolumeName } from '../../../shared/model/names.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { seenDisk } from '../../support/clusters/seen-disks.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { type Ended, runMortar } from './run-mortar.ts';

const state = buildState(
  {
    servers: alikeServers(2, { b1: {} }),
    volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1'], reserve: null } },
  },
  {
    change: (report) => {
      const inventory = {
        kind: 'seen' as const,
        seenAt: report.sentAt,
        value: [seenDisk('sdb', { serials: ['S1'] })],
      };
      return { ...report, sections: { ...report.sections, inventory } };
    },
  },
);

let served: ServedState;
let url: string;
let folder: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(state));
  folder = await mkdtemp(join(tmpdir(), 'mortar-apply-'));
});
afterAll(async () => {
  await served.api.close();
  await rm(folder, { recursive: true });
});

async function apply(text: string, ...options: string[]): Promise<Ended> {
  const path = join(folder, 'cluster.toml');
  await writeFile(path, text);
  const { code, stdout, stderr } = await runMortar(['apply', '-f', path, ...options], { url });
  return { code, stdout, stderr: stderr.replaceAll(path, 'cluster.toml') };
}

const machine = (table: string, name: string, address: string, more = '') =>
  `[[${table}]]\nname = "${name}"\naddress = "${address}"\n${more}`;
const one = machine('servers', 'gluster1', '10.0.0.1', 'aliases = ["g1"]\nzone = "r1"\n');
const two = machine('servers', 'gluster2', '10.0.0.2');
const three = machine('servers', 'gluster3', '10.0.0.3');
const mount = (volume: string, on: string[], at: string, more = '') =>
  `[[mounts]]\nvolume = "${volume}"\non = [${on.map((name) => `"${name}"`).join(', ')}]\nat = "${at}"\n${more}`;
const declared = () => served.store.load().declaration;
const added =
  '+ the server gluster1 (10.0.0.1, g1) is declared\n+ the server gluster2 (10.0.0.2) is declared\n';

test('a dry run shows what would change, exits with 2, and changes nothing', async () => {
  expect(await apply(one + two, '--dry-run')).toEqual({ code: 2, stdout: added, stderr: '' });
  expect(declared()).toBeNull();
});

test('a file is applied, is in the journal, and applied again changes nothing', async () => {
  expect(await apply(one + two)).toEqual({ code: 0, stdout: added, stderr: '' });
  expect(declared()?.cluster.servers.map(({ name }) => name)).toEqual(['gluster1', 'gluster2']);
  const entries = () =>
    served.store.journal({ order: 'newest-first', limit: 10, from: null, event: 'cluster-declared' });
  expect(entries().items[0]?.message).toMatch(
    /^declared by an operator on the coordinator host: the server gluster1 .* is declared; /,
  );
  expect(await apply(one + two)).toEqual({ code: 0, stdout: 'No changes.\n', stderr: '' });
  expect(await apply(one + two, '--dry-run')).toMatchObject({ code: 0, stdout: 'No changes.\n' });
  expect(entries().items).toHaveLength(1);
});

test('a zone that is declared goes above what the agent says', async () => {
  const { stdout } = await runMortar(['export'], { url });
  expect(stdout).toContain('zone = "r1"');
  expect((await served.api.inject('/v1/servers/gluster1')).json()).toMatchObject({ zone: 'r1' });
});

test('what is left out is refused without --remove, and goes with it', async () => {
  await apply(one + two + three);
  const refused = await apply(one + two);
  expect(refused.code).toBe(1);
  expect(refused.stderr).toBe(
    'mortar: gluster3 is missing in the file. To confirm its removal, add: --remove gluster3\n',
  );
  expect((await apply(one + two, '--dry-run')).code).toBe(1);
  expect(await apply(one + two, '--remove', 'gluster3')).toMatchObject({
    code: 0,
    stdout: '- the server gluster3 (10.0.0.3) is removed\n',
  });
  expect(await apply(one + two, '--remove', 'gluster3')).toMatchObject({ code: 0, stdout: 'No changes.\n' });
  expect((await apply(one + two, '--remove', 'gluster2')).stderr).toMatch(
    /gluster2 cannot be removed: it is still in the file/,
  );
});

test('a server whose name Gluster uses cannot be removed', async () => {
  const { code, stderr } = await apply(two, '--remove', 'gluster1');
  expect(code).toBe(1);
  expect(stderr).toMatch(/gluster1 cannot be removed: the brick gluster1:\/bricks\/b1\/vol1 of vol1/);
  expect(declared()?.cluster.servers).toHaveLength(2);
});

test('a mount is declared, exported, and taken away by its name', async () => {
  const films = mount('films', ['gluster1'], '/mnt/films', 'options = ["ro"]\n');
  expect(await apply(one + two + films)).toMatchObject({
    code: 0,
    stdout: '+ the mount of films on /mnt/films of gluster1 is added (ro)\n',
  });
  const { stdout } = await runMortar(['export'], { url });
  expect(stdout).toContain(
    '[[mounts]]\nvolume = "films"\non = [ "gluster1" ]\nat = "/mnt/films"\noptions = [ "ro" ]\n',
  );
  expect((await apply(one + two)).stderr).toContain(
    'To confirm its removal, add: --remove gluster1:/mnt/films',
  );
  expect(await apply(one + two, '--remove', 'gluster1:/mnt/films')).toMatchObject({
    code: 0,
    stdout: '- the mount of films on /mnt/films of gluster1 is removed, and unmounted\n',
  });
});

test('a firewall and what is offered for bricks are not withdrawn without words', async () => {
  const offered = `${one}slots = ["/bricks/b8"]\n[[servers.disks]]\nserial = "S1"\nmount = "/bricks/b9"\n`;
  const walls = (is: boolean) => `[firewall]\nmanage = ${is}\n`;
  expect(await apply(offered + two + walls(true))).toMatchObject({ code: 0 });
  const refused = await apply(one + two);
  expect(refused.code).toBe(1);
  const names = ['firewall', 'gluster1:/bricks/b8', 'gluster1:/bricks/b9'];
  for (const name of names) expect(refused.stderr).toContain(`To confirm its removal, add: --remove ${name}`);
  expect(await apply(offered + two + walls(false), '--dry-run')).toMatchObject({ code: 2, stderr: '' });
  expect(await apply(one + two, '--remove', ...names)).toMatchObject({ code: 0, stderr: '' });
});

/** An export that is applied declares the slots of agent.toml, so files without them need a confirmation. */
async function withdrawSlots(exported: string): Promise<void> {
  const text = exported.replaceAll(/^slots = .*\n/gm, '');
  expect(await apply(text, '--remove', 'gluster1:/bricks/b1', 'gluster2:/bricks/b1')).toMatchObject({
    code: 0,
  });
}

test('export writes a file that changes nothing when it is applied, with clients and policy', async () => {
  await apply(`${one}${two}${machine('clients', 'web', '10.0.0.9')}[configuration]\ndrift = "report"\n`);
  const { code, stdout } = await runMortar(['export'], { url });
  const slot = 'slots = [ "/bricks/b1" ]\n';
  expect(code).toBe(0);
  expect(stdout).toBe(
    `${one}${slot}\n${two}${slot}\n${machine('clients', 'web', '10.0.0.9')}\n[[volumes]]\nname = "vol1"\ntype = "distribute"\nsubvolumes = 1\nallow = [ "*" ]\n\n[configuration]\ndrift = "report"\n`.replace(
      'aliases = ["g1"]',
      'aliases = [ "g1" ]',
    ),
  );
  expect(await apply(stdout)).toMatchObject({
    code: 0,
    stdout: '+ the existing volume vol1 (distribute) is declared\n',
  });
  expect(await apply(stdout)).toMatchObject({ code: 0, stdout: 'No changes.\n' });
  await withdrawSlots(stdout);
});

const volume = (name: string, more: string) => `[[volumes]]\nname = "${name}"\ntype = "replica 2"\n${more}\n`;

test('a volume that is not there is shown with its place, and made as it was shown', async () => {
  await apply(one + two, '--remove', 'web');
  const text = `${one}${two}${volume('vol2', 'size = "10GiB"')}`;
  const shown = await apply(text, '--dry-run');
  expect(shown).toMatchObject({ code: 2, stderr: '' });
  expect(shown.stdout).toMatch(
    /\+ the volume vol2 \(replica 2\) is declared\n[\s\S]*\* there is no volume vol2 yet: replica 2, 10 GiB; vol2 shares 1 disk with vol1 .*; only the servers may mount vol2; .*\n {4}create the brick directory \/bricks\/b1\/vol2-1 on gluster1\n[\s\S]* {4}start vol2\n/,
  );
  const [, hash = ''] = /mortar apply --shown ([0-9a-f]{64}) -f /.exec(shown.stdout) ?? [];
  expect((await apply(text, '--shown', hash.replaceAll(/[0-9]/g, 'a'))).stderr).toMatch(
    /the changes are no longer those of the preview/,
  );
  expect(await apply(text, '--shown', hash)).toMatchObject({ code: 0 });
  const plans = [...served.store.load().plans.values()].filter(
    ({ plan }) => plan.goal.kind === 'create-volume',
  );
  expect(plans).toMatchObject([
    { status: 'proposed', askedBy: expect.stringMatching(/on the coordinator host$/) },
  ]);
  expect(declared()?.consents).toEqual([{ subject: 'vol2', hash: plans[0]?.plan.hash }]);
  expect(await apply(one + two)).toMatchObject({
    stdout: '- the volume vol2 is no longer declared; the volume itself is not changed\n',
  });
});

test('a policy is set with its volume, and exported', async () => {
  const adopted = `${one}${two}[[volumes]]\nname = "vol1"\ntype = "distribute"\nsubvolumes = 1\n`;
  const policy = 'mode = "auto"\nlimits.maxSizeBytes = "1TiB"\nforecast = "none"\n';
  expect((await apply(`${adopted}[volumes.policy]\n${policy}`)).stdout).toContain(
    '~ the policy of vol1: mode: plan → auto, forecast.leadTimeHours: 72 → none, ',
  );
  expect(served.store.load().policies.get('vol1' as VolumeName)).toMatchObject({
    ...{ mode: 'auto', forecast: null, holdSeconds: 300, limits: { maxSizeBytes: 1024 ** 4 } },
  });
  const { stdout } = await runMortar(['export'], { url });
  expect(stdout).toMatch(
    /^\[volumes.policy\]\nmode = "auto"\n(?:.*\n)*forecast = "none"\n(?:.*\n)*"limits.maxSizeBytes" = 1099511627776\n/m,
  );
  expect(await apply(stdout)).toMatchObject({ code: 0, stdout: 'No changes.\n' });
  await withdrawSlots(stdout);
});

test('a volume that does not fit is refused with its place and every slot', async () => {
  const { code, stderr } = await apply(`${one}${two}${volume('vol2', 'size = "10TiB"')}`);
  expect(code).toBe(1);
  expect(stderr).toMatch(
    /cluster.toml: line 12, column 1: volumes\[0\].size: there is no room for vol2, which is declared as replica 2, 10 TiB: .*; gluster1:\/bricks\/b1: .*; gluster2:\/bricks\/b1: /,
  );
});

test.each([
  ['no server at all', 'volumes = []', 'servers is missing; it must be at least one [[servers]]'],
  [
    'an unknown key',
    `${one}mount = 1\n`,
    'line 6, column 1: unknown key servers[0].mount; allowed in servers[0]: name, address, aliases, storage_address',
  ],
  [
    'a name with an underscore',
    machine('servers', 'alpha_1', '10.0.0.1'),
    'line 2, column 1: servers[0].name must be the canonical host name',
  ],
  [
    'two servers of one name',
    one + machine('servers', 'gluster1', '10.0.0.7'),
    'line 7, column 1: servers[1].name: the name gluster1 is that of servers[0] already',
  ],
  [
    'one address twice',
    one + machine('servers', 'gluster2', '10.0.0.1'),
    'line 8, column 1: servers[1].address: the address 10.0.0.1 is that of gluster1 already',
  ],
  [
    'an alias of another',
    one + machine('servers', 'gluster2', '10.0.0.2', 'aliases = ["a", "g1"]\n'),
    'line 9, column 17: servers[1].aliases[1]: the name g1 is an alias of gluster1 already',
  ],
  [
    'the loopback',
    machine('servers', 'a', '127.0.1.1'),
    'line 3, column 1: servers[0].address: 127.0.1.1 is the loopback',
  ],
  [
    'the addresses of two servers, mixed up,',
    machine('servers', 'gluster1', '10.0.0.2') + machine('servers', 'gluster2', '10.0.0.1'),
    'line 3, column 1: servers[0].address: gluster1 does not have the address 10.0.0.2, which is that of gluster2; it has 10.0.0.1; line 6, column 1: ',
  ],
  [
    'an invalid policy',
    `${one}[configuration]\ndrift = "keep"\n`,
    'line 7, column 1: configuration.drift must be "repair"',
  ],
  [
    'a striped volume',
    `${one}${volume('vol2', 'size = "1GiB"').replace('replica 2', 'stripe 2')}`,
    'line 8, column 1: volumes[0].type: GlusterFS no longer supports striped volumes; use sharding instead: write type = "distribute sharded"',
  ],
  [
    'a setting that no policy has',
    `${one}${volume('vol2', 'size = "1GiB"')}[volumes.policy]\nlevel.freePercnt = 5\n`,
    'line 11, column 1: volumes[0].policy.level.freePercnt: unknown setting "level.freePercnt"',
  ],
  [
    'a setting of a policy that cannot be',
    `${one}${volume('vol2', 'size = "1GiB"')}[volumes.policy]\n"level.freePercent" = 500\n`,
    'line 11, column 1: volumes[0].policy.level.freePercent must be a percentage from 0 to 100 (found 500)',
  ],
  [
    'an option that Gluster does not know',
    `${one}${volume('vol2', 'size = "1GiB"')}[volumes.options]\n"performance.cache-sise" = "1GB"\n`,
    'line 11, column 1: volumes[0].options.performance.cache-sise: Gluster knows no option performance.cache-sise; did you mean performance.cache-size?',
  ],
  [
    'a mount of a machine that is not declared',
    one + mount('films', ['gluster1', 'web'], '/mnt/films'),
    'line 8, column 19: mounts[0].on[1]: no host web is declared',
  ],
  [
    'a mount on a path that is not absolute',
    one + mount('films', ['gluster1'], 'mnt'),
    'line 9, column 1: mounts[0].at must be the directory on which it is mounted',
  ],
  [
    'a mount with an option that could be another program’s',
    one + mount('films', ['gluster1'], '/mnt/films', 'options = ["ro", "-o dev"]\n'),
    'line 10, column 18: mounts[0].options[1]: -o dev is not a valid option: it must be one of acl, ',
  ],
  [
    'a mount on a slot',
    one + two + machine('clients', 'web', '10.0.0.9') + mount('films', ['gluster1'], '/bricks/b1'),
    'line 15, column 1: mounts[0].at: on gluster1, /bricks/b1/vol1, a brick of vol1, and /bricks/b1 are nested',
  ],
  ['what is no TOML', '[[servers]\n', 'line 1, column '],
])('%s is refused with its place', async (_, text, sentence) => {
  const before = declared();
  const { code, stdout, stderr } = await apply(text);
  expect([code, stdout]).toEqual([1, '']);
  expect(stderr).toContain(`mortar: cluster.toml: ${sentence}`);
  expect(declared()).toEqual(before);
});

test('the one of the help text can be read', async () => {
  const { stdout } = await runMortar(['apply', '--help']);
  const text = stdout.slice(stdout.indexOf('  [[servers]]'), stdout.indexOf('\nExit codes'));
  expect((await apply(text, '--dry-run')).stdout).toContain('+ the server beta (10.0.0.12) is declared\n');
});
