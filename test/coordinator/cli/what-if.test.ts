// `mortar what-if`, without any coordinator: the examples that Mortar comes with, and every way in which a description can be wrong.
import assert from 'node:assert/strict';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createProgram } from '../../../coordinator/cli/program.ts';
import { ownTerminal } from '../../../coordinator/cli/terminal.ts';
import { type Ended, runMortar } from './run-mortar.ts';

const examples = new URL('../../../packaging/documentation/guide/examples/', import.meta.url).pathname;

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'mortar-what-if-'));
});
afterAll(() => rm(folder, { recursive: true }));

/** What `mortar what-if` makes of a description of this text. */
async function whatIf(text: string, ...options: string[]): Promise<Ended> {
  const path = join(folder, 'cluster.toml');
  await writeFile(path, text);
  const { code, stdout, stderr } = await runMortar(['what-if', '-f', path, ...options]);
  return { code, stdout, stderr: stderr.replaceAll(path, 'cluster.toml') };
}

const server = '[[servers]]\nnames = "s{1..3}"\ndisks = [{ size = "1TiB" }]\n';
const films =
  '[[volumes]]\nname = "films"\nshape = "replica 3"\nsize = "1TiB"\nused = "50%"\ngrowth_per_day = "50GiB"\n';

describe('the examples', () => {
  test.each([
    [
      'three-racks.toml',
      0,
      /^12 servers in 3 zones with 2 volumes, 150 days: \d+ expansions add \d+ subvolumes/,
    ],
    [
      'unlike-disks.toml',
      2,
      /^6 servers in 2 zones with 2 volumes, 240 days: .*backup has no free slots from day 230 on/,
    ],
  ])('%s says what it promises, and exits with %d', async (name, expected, summary) => {
    const { code, stdout, stderr } = await runMortar(['what-if', '-f', join(examples, name)]);
    expect([code, stderr]).toEqual([expected, '']);
    expect(stdout).toMatch(summary);
    expect(stdout.match(/^(Expansions|Volumes|Balance|Fill|Placement)$/gm)).toHaveLength(5);
  });

  test('there is no other one', async () => {
    expect((await readdir(examples)).sort()).toEqual(['three-racks.toml', 'unlike-disks.toml']);
  });

  test('the one of the help text can be run', async () => {
    const { stdout } = await runMortar(['what-if', '--help']);
    const described = stdout.slice(stdout.indexOf('  days ='), stdout.indexOf('\nExit codes'));
    expect((await whatIf(described)).code).toBe(0);
  });
});

test('the guide shows what the command really answers', async () => {
  const path = '../../../packaging/documentation/guide/reference.md';
  const guide = await readFile(new URL(path, import.meta.url), 'utf8');
  const [, text = '', shown = ''] =
    /\n {4}# what-if\.toml\n(.*?)\n {4}\$ mortar what-if -f what-if\.toml\n(.*?)\n\n\S/s
      .exec(guide)
      ?.map((block) => block.replaceAll(/^ {4}/gm, '')) ?? [];
  const file = join(folder, 'guide.toml');
  await writeFile(file, text);
  const written: string[] = [];
  const terminal = {
    ...ownTerminal(),
    width: 100,
    write: (part: string) => void written.push(part),
    exitWith() {},
  };
  await createProgram(terminal).parseAsync(['what-if', '-f', file], { from: 'user' });
  expect(shown).toMatch(/^6 servers/);
  expect(written.join('')).toContain(shown);
});

test('all of it is shown: growths, volumes, balance, fill and where each brick lies', async () => {
  const { code, stdout } = await whatIf(
    `days = "20 days"\nstart = "2026-12-01"\n${server.replace('[{', '[{ count = 2, ').replace('\ndisks', '\nzones = ["a", "b"]\ndisks')}${films}`,
  );
  expect(code).toBe(0);
  expect(stdout).toMatch(
    /^3 servers in 2 zones with 1 volume, 20 days: 1 expansion adds 1 subvolume \(1 TiB\); no volume becomes full, and no plan is refused\.\n/,
  );
  expect(stdout).toMatch(
    /^6 \(2026-12-07\) +films +1 subvolume, 3 bricks +1 TiB → 2 TiB +films has 19\.\d% free in subvolume 1, /m,
  );
  expect(stdout).toMatch(/^films +1 → 2 +1 TiB → 2 TiB +502 GiB → \d+ GiB +\d+\.\d% free +never$/m);
  expect(stdout).toMatch(/^first day +servers +25\.0% +25\.0% +25\.0% +0\.0$/m);
  expect(stdout).toMatch(/^zone +a +4 TiB +25\.0% +\d+\.\d%$/m);
  expect(stdout).toMatch(/^films +1 +0 +a +s1:\/bricks\/b1\/films-1$/m);
  expect(stdout).toMatch(/^films +2 +6 +b +s2:\/bricks\/b2\/films-2$/m);
});

test('what stands in the way is told with its day, and it exits with 2', async () => {
  const { code, stdout } = await whatIf(`days = 20\n${server}${films}`);
  expect(code).toBe(2);
  expect(stdout).toMatch(
    /^films, no-room from day 6 on: films has 19\.\d% free .* there is no room to expand it: a new subvolume of films needs 3 different servers with a usable slot each/m,
  );
  expect(stdout).toMatch(/^films +1 → 1 .* on day 10$/m);
});

test.each([
  [
    'for which there is no room',
    films.replace('"1TiB"', '"9TiB"'),
    /^films, unplaced from day 0 on: films cannot be placed: there is room for 1 subvolume, and a further subvolume of films needs 3 different servers with a usable slot each, but no server has one left\n {2}- s1:\/bricks\/b1 \(and 2 more\): gets a brick of subvolume 1$/m,
  ],
  [
    'that holds more than it has',
    films.replace('"50%"', '"2TiB"'),
    /^films, unplaced from day 0 on: films needs 2 TiB, but its subvolumes have only 1014 GiB free\n {2}- s1:/m,
  ],
])(
  'a volume %s on the first day is told with what was said of the slots, and it exits with 2',
  async (_, volume, lines) => {
    const { code, stdout, stderr } = await whatIf(`days = 20\n${server}${volume}`);
    expect([code, stderr]).toEqual([2, '']);
    expect(stdout).toMatch(
      /^3 servers with 0 volumes, 20 days: no volume is expanded; films cannot be placed on day 0\.\n/,
    );
    expect(stdout).toMatch(lines);
    expect(stdout).toMatch(/^films +- → - +\? → \? +\? → \? +\? +-$/m);
  },
);

test('with --json it is JSON with everything, and the same bytes each time', async () => {
  const text = `days = 20\n${server}${films}`;
  const first = await whatIf(text, '--json');
  expect(await whatIf(text, '--json')).toEqual(first);
  const outlook = JSON.parse(first.stdout);
  expect(Object.keys(outlook)).toEqual([
    ...['summary', 'isFine', 'startAt', 'days', 'volumes', 'shares', 'subvolumes', 'growths'],
    ...['rebalances', 'stops'],
    ...['atStart', 'atEnd'],
  ]);
  expect(outlook.stops[0].candidates).toHaveLength(3);
});

test('the settings of a policy are those of `mortar policy --set`, for all volumes and for one', async () => {
  const { stdout } = await whatIf(
    `days = 20\n[policy]\nlevel.freePercent = 30\nholdSeconds = "1h"\n${server.replace('[{', '[{ count = 2, ')}${films}[volumes.policy]\nmode = "auto"\nlimits.maxSizeBytes = "2TiB"\nforecast = "none"\n`,
  );
  expect(stdout).toMatch(/below 30%$/m);
});

test('tags of servers and disks let a policy choose among them', async () => {
  const disks = '[{ count = 2, size = "1TiB" }, { size = "1TiB", tags = ["fast"] }]';
  const { code, stdout, stderr } = await whatIf(
    `days = 1\n[[servers]]\nnames = "s{1..3}"\ntags = ["here"]\ndisks = ${disks}\n${films}[volumes.policy]\nplacement.allowTags = ["fast"]\nplacement.excludeTags = []\n`,
  );
  expect([code, stderr]).toEqual([0, '']);
  expect(stdout).toMatch(/^films +1 +0 +- +s1:\/bricks\/b3\/films-1$/m);
});

test.each([
  [
    'an unknown key',
    `colour = 1\n${server}${films}`,
    'line 1, column 1: unknown key colour; allowed here: days, start',
  ],
  [
    'a misspelt key of a volume',
    `${server}${films}grows = "1GiB"\n`,
    'line 10, column 1: unknown key volumes[0].grows; allowed in volumes[0]: name, shape',
  ],
  [
    'a negative size',
    `${server.replace('1TiB', '-1TiB')}${films}`,
    'line 3, column 12: servers[0].disks[0].size: invalid size "-1TiB": write for example 10GiB',
  ],
  [
    'a size without a unit',
    `${server}${films.replace('"1TiB"', '0.4')}`,
    'line 7, column 1: volumes[0].size: invalid size "0.4": add a unit, for example 0.4GiB',
  ],
  [
    'a disk of nothing',
    `${server.replace('1TiB', '0')}${films}`,
    'line 3, column 12: servers[0].disks[0].size: a disk must have a size above 0',
  ],
  [
    'a growth that is missing',
    `${server}${films.replace(/growth.*\n/, '')}`,
    'line 4, column 1: volumes[0].growth_per_day is missing; it must be the data written per day',
  ],
  [
    'a shape that Gluster does not have',
    `${server}${films.replace('replica 3', 'raid 5')}`,
    'line 6, column 1: volumes[0].shape: no type is called "raid 5"; available: "distribute"',
  ],
  [
    'a redundancy of half',
    `${server}${films.replace('replica 3', 'disperse 4 redundancy 2')}`,
    'line 6, column 1: volumes[0].shape: the redundancy of 4 bricks must be at least 1 and less than half of them, not 2',
  ],
  [
    'a use without a unit',
    `${server}${films.replace('"50%"', '50')}`,
    'line 8, column 1: volumes[0].used: "50" has no unit: write "50%" or "50GiB"',
  ],
  [
    'a volume of no size',
    `${server}${films.replace(/size.*\n/, '')}`,
    'line 4, column 1: volumes[0]: films requires size, subvolumes, or used in bytes',
  ],
  [
    'more than all used',
    `${server}${films.replace('50%', '101%')}`,
    'line 8, column 1: volumes[0].used: 101% is more than the size of the volume',
  ],
  ['a server twice', `${server}${server}${films}`, 'line 5, column 1: servers[1].names: duplicate server s1'],
  [
    'a range that goes down',
    `${server.replace('1..3', '3..1')}${films}`,
    'line 2, column 1: servers[0].names: invalid range s{3..1}',
  ],
  [
    'a volume twice',
    `${server}${films}${films}`,
    'line 11, column 1: volumes[1].name: duplicate volume films',
  ],
  [
    'a setting that a policy does not have',
    `${server}${films}[volumes.policy]\nlevel.free = 3\n`,
    'line 11, column 1: volumes[0].policy.level.free: unknown setting "level.free"; valid settings: mode, level.freePercent',
  ],
  [
    'a setting out of bounds',
    `${server}${films}[volumes.policy]\nlevel.freePercent = 130\n`,
    'line 11, column 1: volumes[0].policy.level.freePercent must be a percentage from 0 to 100 (found 130)',
  ],
  [
    'a policy that is not sound',
    `${server}${films}[volumes.policy]\nmode = "auto"\n`,
    'line 10, column 1: volumes[0].policy: mode "auto" needs a limit: set limits.maxBricks or limits.maxSizeBytes',
  ],
  [
    'an approval without a unit',
    `approval = "3"\n${server}${films}`,
    'line 1, column 1: approval: invalid duration "3": add a unit',
  ],
  [
    'an invalid day',
    `start = "2026-02-30"\n${server}${films}`,
    'line 1, column 1: start: invalid date 2026-02-30',
  ],
  [
    'the loss of an unknown server',
    `${server}${films}[[losses]]\nserver = "s9"\nfrom_day = 3\n`,
    'line 11, column 1: losses[0].server: there is no server s9; did you mean s1?',
  ],
  [
    'the loss of an unknown zone',
    `${server.replace('\ndisks', '\nzones = ["a", "b"]\ndisks')}${films}[[losses]]\nzone = "c"\nfrom_day = 3\n`,
    'line 12, column 1: losses[0].zone: no server is in the zone c; available: a, b',
  ],
  [
    'a loss of nothing',
    `${server}${films}[[losses]]\nfrom_day = 3\n`,
    'line 10, column 1: losses[0]: a loss requires either server or zone',
  ],
  [
    'a loss that ends before it begins',
    `${server}${films}[[losses]]\nserver = "s1"\nfrom_day = 3\nuntil_day = 3\n`,
    'line 13, column 1: losses[0].until_day must be later than from_day, which is 3',
  ],
  ['what is no TOML', 'days = \n', 'line 1, column'],
])('%s is refused with its line, its key and what to do', async (_, text, sentence) => {
  const path = join(folder, 'bad.toml');
  await writeFile(path, text);
  // Not as a process of its own: there are many, and what a process does with an error is told above.
  const program = createProgram({ ...ownTerminal(), write: () => assert.fail('it has written something') });
  const refused = program.parseAsync(['what-if', '-f', path], { from: 'user' });
  await expect(refused).rejects.toMatchObject({
    code: 'bad-config',
    message: expect.stringContaining(`${path}: ${sentence}`),
  });
});

test('a description that is wrong exits with 1 and says so on standard error alone', async () => {
  expect(await whatIf(`colour = 1\ndays = 0\n${server}${films}`)).toEqual({
    code: 1,
    stdout: '',
    stderr:
      'mortar: cluster.toml: line 1, column 1: unknown key colour; allowed here: days, start, approval, policy, servers, volumes, shares, losses; line 2, column 1: days must be the number of days to simulate, 1 to 1830 (default 180, six months) (found 0)\n',
  });
});

test('a file that is not there is an error that names it', async () => {
  const { code, stderr } = await runMortar(['what-if', '-f', join(folder, 'nothing.toml')]);
  expect(code).toBe(1);
  expect(stderr).toMatch(/^mortar: cannot read .*nothing\.toml: ENOENT/);
});
