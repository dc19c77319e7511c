// Values as people type them, and as they copy them from the output of another command: each command reads them, or says what to type.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { alikeServers, buildState, morning, policyWith } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar, spawnMortar } from './run-mortar.ts';

const state = buildState(
  {
    servers: alikeServers(3, { b1: { freePercent: 10 }, b2: {} }),
    volumes: {
      films: { kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/films`) },
    },
  },
  { policies: { films: policyWith({ mode: 'plan' }) } },
);
let served: ServedState;
let url: string;
let directory: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(state));
  directory = await mkdtemp(join(tmpdir(), 'mortar-typed-'));
});
afterAll(async () => {
  await served.api.close();
  await rm(directory, { recursive: true });
});

test.each([
  ['policy films --set mode = plan', /^"mode" is not a valid setting/],
  ['policy films --set level.free_percent=20', /did you mean level\.freePercent\?$/],
  ['policy films --set limits.maxSizeBytes=40', /^limits\.maxSizeBytes must be a size.*the unit is missing/],
  ['policy films --set level.freeBytes=0', /^level\.freeBytes must be a size.*it must be more than 0/],
  ['policy films --set window.days=mon,some', /^window\.days must be a list of days/],
  ['policy films --set placement.allowTags=a;b,c|d\te', /^placement\.allowTags must be a word/],
  ['servers --filter bricks-up=1', /^--filter bricks-up: invalid part "1": use 100% or 2\/3$/],
  [
    'bricks --filter brick=gluster1:/bricks/b1/films/',
    /^the list has no .*; did you mean gluster1:\/bricks\/b1\/films\?$/,
  ],
  ['bricks --filter state=dwon', /^--filter state: unknown value "dwon"; did you mean down\?$/],
  [
    'df --filter kind=vol',
    /^--filter kind: unknown value "vol"; use volumes, volume, slots, zone, thin-pool$/,
  ],
  ['journal --plan grow-films', /^unknown plan grow-films; available: grow-films-/],
  ['journal --since 1h --until 2h', /^--since 1h is not before --until 2h$/],
  ['plan show films', /^invalid ID "films": expected the ID of a plan/],
  ['token revoke alice', /^invalid ID "alice": expected the ID of a token/],
  ['join-token create --ttl 100y', /^--ttl must be from 1s to 30d \(found "100y"\)$/],
  ['maintenance gluster2 --for 1y', /^--for must be from 1s to 7d \(found "1y"\)$/],
  ['maintenance gluster2 --for 4', /^--for: invalid duration "4": add a unit, for example 4m for minutes/],
  [`freeze --reason ${'x'.repeat(3000)}`, /^--reason has 3000 characters; the limit is \d+$/],
  [`mute brick-down --reason ${'x'.repeat(3000)}`, /^--reason has 3000 characters; the limit is 1000$/],
  ['policy films --set cooldownSeconds=1y', /^cooldownSeconds must be .*, at most 30d \(found "1y"\)$/],
  ['policy films --set holdSeconds=5ms', /^holdSeconds must be .* \(found "5ms": only whole seconds are/],
  ['share photos', /^there is no share photos/],
  ['share create photos --volume films --size 100', /^--size: invalid size "100": add a unit/],
  ['share create photos --volume films --size 5000000000', /^--size: .*add a unit, for example 5000000000B/],
  ['share resize photos 5000000000', /^size: .*add a unit, for example 5000000000B for 4\.7 GiB$/],
  ['enlarge-disk gluster1 /bricks/b1 5000000000', /^size: .*add a unit/],
  ['bricks --filter free<5000000000', /add a unit/],
  ['share resize photos 0B', /^size must be a size, such as 10GiB/],
  ['share resize photos 10', /^size: invalid size "10": add a unit/],
  ['enlarge-disk gluster1 /bricks/b1 10', /^size: invalid size "10": add a unit/],
  ['slots --filter tags=nosuch', /^the list has no nosuch$/],
  ['plan aprove x', /^unknown command "plan aprove"; did you mean approve\?$/],
  ['share crate photos --size 1GiB', /^unknown command "share crate"; did you mean create\?$/],
  ['token delete x', /^unknown command "token delete"; use one of create, list, revoke$/],
  ['health -o jsn', /Allowed choices are .*\. Did you mean json\?$/m],
  ['policy films --set mode=pln', /^mode must be .* \(found "pln"\); did you mean plan\?$/],
  [
    'replace-brick films glutser1:/bricks/b1/films',
    /^films has no brick .*; did you mean gluster1:\/bricks\/b1\/films\?$/,
  ],
  ['share create photos --volume films --size 1GiB --allow web1', /such as 10\.0\.5\.0\/24$/],
])('mortar %s is refused with the reason', async (line, reason) => {
  const { code, stdout, stderr } = await runMortar(line.split(' '), { url });
  expect([code, stdout]).toEqual([1, '']);
  expect(stderr.replace(/^mortar: /, '').trimEnd()).toMatch(reason);
});

test('a tag that no slot has gets a warning where it is accepted', async () => {
  const warning = 'mortar: warning: no slot has the tag tape\n';
  const path = join(directory, 'tags.toml');
  const servers = [1, 2, 3].map((n) => `[[servers]]\nname = "gluster${n}"\naddress = "10.0.0.${n}"\n`);
  const volume = '[[volumes]]\nname = "films"\ntype = "replica 3"\nsubvolumes = 1\n';
  await writeFile(path, `${servers.join('')}${volume}policy.placement.allowTags = ["tape"]\n`);
  expect(await runMortar(['apply', '--dry-run', '-f', path], { url })).toMatchObject({
    code: 2,
    stderr: warning,
  });
  for (const volumes of [['films'], []]) {
    const set = (tag: string) =>
      runMortar(['policy', ...volumes, '--json', '--set', `placement.allowTags=${tag}`], { url });
    expect(await set('tape')).toMatchObject({ code: 0, stderr: warning });
    expect(await set('none')).toMatchObject({ code: 0, stderr: '' });
  }
});

test('apply says how it reads the size of a volume without a unit, but that of a disk is in bytes', async () => {
  const path = join(directory, 'plain.toml');
  const servers = '[[servers]]\nname = "gluster1"\naddress = "10.0.0.1"\n';
  const disk = '[[servers.disks]]\nsize = 4000787030016\nmount = "/bricks/b9"\n';
  await writeFile(
    path,
    `${servers}${disk}[[volumes]]\nname = "v"\ntype = "distribute"\nsize = "2147483648"\n`,
  );
  const { stderr } = await runMortar(['apply', '--dry-run', '-f', path], { url });
  expect(stderr.split('\n')[0]).toBe(
    'mortar: warning: line 10, column 1: volumes[0].size: 2147483648 has no unit and is read as bytes (2 GiB); to confirm it, write "2147483648B"',
  );
});

test.each<[string[], RegExp]>([
  [['policy', 'films', '--set', 'limits.maxSizeBytes=1099511627776'], /^limits\.maxSizeBytes +none +1/m],
  [['policy', 'films', '--set', ' mode = plan ', '-o', 'wide'], /^mode +plan$/m],
  [['policy', 'films', '--set', 'window.days=Mon-Wed'], /^window\.days +\S+ +mon,tue,wed$/m],
  [['rebalance', 'films', '--dry-run', '--throttle', 'LAZY'], /films has only one subvolume$/m],
  [['completion', 'Bash'], /^# bash completion/],
  [['mute', 'volume-low-on-space', 'films/'], /^volume-low-on-space of films is muted/],
  [
    ['mute', 'brick-down', 'GLUSTER1:/bricks/b1/films/'],
    /^brick-down of gluster1:\/bricks\/b1\/films is muted/,
  ],
  [['journal', '--since', String(morning), '--event', 'plan-written'], /plan-written/],
  [['journal', '--since', 'yesterday', '--until', 'Now', '-o', 'name'], /^/],
  [['share'], /^No shares\./],
  [['bricks', '--filter', 'volume=films/', '-o', 'name'], /^gluster1:/],
  [['slots', '--filter', 'server=gluster1.', '-o', 'name'], /^gluster1:/],
  [['bricks', '--filter', 'free<10,5%', '-o', 'name'], /^gluster1:/],
])('mortar %j is understood', async (args, answer) => {
  const { stdout, stderr } = await runMortar(args, { url });
  expect(stderr).toBe('');
  expect(stdout).toMatch(answer);
});

test.each([
  [
    '{"limits":{"maxSizeBytes":40}}',
    'line 1, column 12: limits.maxSizeBytes must be a size, such as 10GiB (found "40": the unit is missing)',
  ],
  [
    '{\n  "policy": {\n    "levle": { "freePercent": 15 }\n  }\n}',
    'line 3, column 16: unknown setting "levle.freePercent"; did you mean level.freePercent?',
  ],
  [
    '{"limits": null}',
    'line 1, column 2: limits cannot be "none"; its settings are limits.maxBricks, limits.maxSizeBytes, limits.maxGrowthsPerDay',
  ],
  [
    'mode = "plan"\n[level]\nfreePercnt = 5\n',
    'line 3, column 1: unknown setting "level.freePercnt"; did you mean level.freePercent?',
  ],
  [
    'mode: plan\nholdSeconds: soon\n',
    'line 2, column 1: holdSeconds must be a duration, such as 5m, at most 7d (found "soon")',
  ],
])('a policy file with %j is refused with its line', async (text, problem) => {
  const path = join(directory, 'wrong');
  await writeFile(path, text);
  for (const volume of [['films'], []])
    expect(await runMortar(['policy', ...volume, '--file', path], { url })).toEqual({
      ...{ code: 1, stdout: '' },
      stderr: `mortar: ${path}: ${problem}\n`,
    });
});

test('a policy file with settings beside a table called policy is refused', async () => {
  const path = join(directory, 'beside');
  await writeFile(path, 'holdSeconds = 60\n[policy]\nmode = "auto"\n');
  const { stderr } = await runMortar(['policy', 'films', '--file', path], { url });
  expect(stderr).toContain('line 3, column 1: unknown setting "policy.mode"; valid settings: mode, ');
});

test.each(['json', 'yaml'])(
  'policies and declarations that are printed as %s can be given back',
  async (format) => {
    const run = async (...args: string[]) => await runMortar(args, { url });
    const path = join(directory, `file.${format}`);
    const printed = (await run('policy', 'films', '-o', format)).stdout;
    await writeFile(path, printed);
    expect(await run('policy', 'films', '--file', path, '-o', format)).toMatchObject({ stdout: printed });
    await writeFile(path, (await run('export', '-o', format)).stdout);
    expect(await run('apply', '-f', path)).toMatchObject({ code: 0, stderr: '' });
    expect(await run('apply', '-f', path, '--dry-run')).toMatchObject({ code: 0, stdout: 'No changes.\n' });
  },
);

test('a declaration is read from standard input', async () => {
  const input = (await runMortar(['export'], { url })).stdout;
  expect(await spawnMortar(['apply', '-f', '-'], { url, input })).toMatchObject({ code: 0, stderr: '' });
  const { stderr } = await spawnMortar(['apply', '-f', '-'], { url, input: '[[servers]\n' });
  expect(stderr).toMatch(/^mortar: standard input: line 1, column /);
});

test('a slot can be copied from the list into a command for its server and mount', async () => {
  const [slot = ''] = (await runMortar(['slots', '-o', 'name'], { url })).stdout.split('\n');
  expect(slot).toBe('gluster1:/bricks/b1');
  const { stderr } = await runMortar(['prepare-disk', slot], { url });
  expect(stderr).toMatch(/^mortar: gluster1 reports no declared disk for \/bricks\/b1/);
});
