// One grammar, noun then verb, beside which every released spelling does what it did.
import type { Command } from 'commander';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { commandAt } from '../../../coordinator/cli/command-at.ts';
import { createProgram } from '../../../coordinator/cli/program.ts';
import { ownTerminal } from '../../../coordinator/cli/terminal.ts';
import { commandNouns, spellings } from '../../../shared/model/command-nouns.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const program = createProgram(ownTerminal());
const verbsOf = (noun: string): string[] =>
  commandAt(program, [noun])?.commands.map((one) => one.name()) ?? [];

function stateWith(volumes: readonly string[], servers: readonly string[] = []) {
  const specs = volumes.map((name) => [
    name,
    { kind: 'distribute', members: 1, bricks: [`gluster1:b1/${name}`] },
  ]);
  return buildState({
    servers: {
      ...alikeServers(2, { b1: {}, b2: {} }),
      ...Object.fromEntries(servers.map((name) => [name, {}])),
    },
    volumes: Object.fromEntries(specs),
  });
}

describe('help', () => {
  const help = async (...words: string[]): Promise<string> => (await runMortar([...words, '--help'])).stdout;

  test('fits on 30 lines of 80 columns', async () => {
    const lines = (await help()).trimEnd().split('\n');
    expect(lines.length).toBeLessThanOrEqual(30);
    expect(lines.filter(({ length }) => length > 80)).toEqual([]);
  });

  test('has only everyday commands that exist', async () => {
    const usages = (await help()).split('\n\n')[1]?.match(/(?<=^ {2})[a-z]+( [a-z]+)?/gm) ?? [];
    expect(usages).toHaveLength(12);
    expect(usages.filter((usage) => commandAt(program, usage.split(' ')) === undefined)).toEqual([]);
  });

  test.each(Object.entries(commandNouns))(
    'of %s has its verbs and related commands',
    async (noun, { verbs, related }) => {
      const text = await help(noun);
      for (const { verb } of verbs) expect(text).toMatch(new RegExp(`^  ${verb} `, 'm'));
      for (const words of related) expect(text).toMatch(new RegExp(`^  mortar ${words} +[A-Z]`, 'm'));
      expect(await help(`${noun}s`)).toMatch(new RegExp(`mortar ${noun} (--help|\\[command)`));
    },
  );

  test('has each command that takes a volume or a server under a noun', () => {
    const loose = program.commands.filter(
      (command) =>
        ['volume', 'server'].includes(command.registeredArguments[0]?.name() ?? '') &&
        !spellings.some(({ short }) => short === command.name()),
    );
    expect(loose.map((command) => command.name())).toEqual(['disks', 'snapshots']);
  });
});

describe.each(spellings)('mortar $long', ({ long, short }) => {
  const shapeOf = (command: Command | undefined) => ({
    options: command?.options.map(({ flags, defaultValue }) => [flags, defaultValue]),
    names: command?.registeredArguments.map((argument) => argument.name()),
  });

  test(`has the options and arguments of mortar ${short}`, () => {
    const command = commandAt(program, long.split(' '));
    expect(command).toBeDefined();
    expect(shapeOf(command)).toEqual(shapeOf(commandAt(program, short.split(' '))));
  });

  /** What follows the verb, if its arguments are not enough. */
  const lines: Record<string, string> = {
    'volume replace-brick': 'films gluster1:/bricks/b1/films',
    'volume geo-replicate': 'films root@backup1::films',
    'volume scrub': 'films --show',
    'volume policy': 'films --set mode=plan',
    'server maintenance': 'gluster2 --check',
    'disk prepare': 'gluster1:/bricks/b2',
    'disk enlarge': 'gluster1 /bricks/b2 1TiB',
    'disk remove': 'gluster1:/bricks/b2',
    'cluster apply': '-f /nonexistent',
    'cluster what-if': '-f /nonexistent',
    // These would not end, would act on this host, or print something random.
    'cluster events': '--context nowhere',
    'coordinator restore': '/nonexistent --state-directory /dev/null/state',
    'coordinator move': '10.0.0.9 --context nowhere',
    'server add': '--uses many',
  };
  const values: Record<string, string> = { volume: 'films', server: 'gluster2', code: 'brick-down' };

  test(`prints the same as mortar ${short}, also in the plural`, async () => {
    const names = commandAt(program, long.split(' '))?.registeredArguments.map((each) => each.name()) ?? [];
    const rest = lines[long]?.split(' ') ?? names.flatMap((name) => values[name] ?? []);
    const ends = [];
    for (const words of [short, long, long.replace(' ', 's ')]) {
      const { served, url } = await serveOnPort(stateWith(['films']));
      onTestFinished(() => served.api.close());
      const end = await runMortar([...words.split(' '), ...rest], { url });
      ends.push(JSON.stringify(end).replaceAll(url, 'URL'));
    }
    expect(ends[0]).not.toMatch(/--help' for usage/);
    expect(ends.slice(1)).toEqual([ends[0], ends[0]]);
  });
});

describe('a name that is also a verb', () => {
  const servers = [...verbsOf('server'), 'help', 'prepare'];
  let named: { served: ServedState; url: string };
  let plain: { served: ServedState; url: string };
  beforeAll(async () => {
    named = await serveOnPort(stateWith([...verbsOf('volume'), 'policies'], servers));
    plain = await serveOnPort(stateWith(['films']));
  });
  afterAll(() => Promise.all([named.served.api.close(), plain.served.api.close()]));
  const nameIn = async (...words: string[]) => JSON.parse((await runMortar(words, named)).stdout).name;

  test.each([...verbsOf('volume'), 'policies'])('the volume %s is shown by the verb show', async (name) => {
    expect(await nameIn('volume', 'show', name, '--json')).toBe(name);
  });

  test.each(servers)('the server %s is shown by the verb show', async (name) => {
    expect(await nameIn('-ojson', 'server', 'show', name)).toBe(name);
  });

  test.each([
    ['volume grow grow --dry-run', 'grow grow --dry-run'],
    ['volumes heals heals', 'heals heals'],
    ['volume policy --explain', 'policy --explain'],
    ['volume list', 'volumes'],
    ['volume top', 'top'],
    ['servers mesh', 'mesh'],
  ])('mortar %s is the verb', async (line, same) => {
    expect(await runMortar(line.split(' '), named)).toEqual(await runMortar(same.split(' '), named));
  });

  test.each([
    ['volume heals', 'heals'],
    ['volumes list', 'volumes'],
    ['servers mesh', 'mesh'],
    ['server gluster1', 'servers gluster1'],
    ['server --zone a', 'servers --zone a'],
    ['finding brick-down films', 'findings brick-down films'],
  ])('without such a name, mortar %s is mortar %s', async (line, same) => {
    expect(await runMortar(line.split(' '), plain)).toEqual(await runMortar(same.split(' '), plain));
  });

  test.each([
    ['volume grow', "missing required argument 'volume'\nRun 'mortar volume grow --help'"],
    ['server show', "missing required argument 'server'"],
    ['volume gorw films', 'did you mean grow?'],
  ])('mortar %s says what is wrong', async (line, words) => {
    expect(await runMortar(line.split(' '), plain)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(words),
    });
  });
});

test('a command without verbs does not build the nouns', () => {
  expect(createProgram(ownTerminal(), 'status').commands.map((each) => each.name())).toEqual(['status']);
});
