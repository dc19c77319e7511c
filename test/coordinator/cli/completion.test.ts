// What shells offer for a command that is being written.
import { execFileSync } from 'node:child_process';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { completeLine } from '../../../coordinator/cli/complete-line.ts';
import { createProgram } from '../../../coordinator/cli/program.ts';
import { ownTerminal } from '../../../coordinator/cli/terminal.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const bricks = ['gluster1:b1/films'];
let served: ServedState;
let url: string;
beforeAll(async () => {
  const volumes = { films: { kind: 'distribute' as const, members: 1, bricks } };
  ({ served, url } = await serveOnPort(buildState({ servers: alikeServers(2, { b1: {} }), volumes })));
});
afterAll(() => served.api.close());

test.each([
  ['a command', 'mortar vol', ['volumes', 'volume']],
  ['a subcommand', 'mortar plan p', ['pause']],
  ['an option', 'mortar plan approve --h', ['--hash', '--help']],
  ['an option after a name', 'mortar volumes films --j', ['--json']],
  ['a command after an option', 'mortar --json heal', ['health']],
  ['an older spelling that is begun', 'mortar gro', ['grow']],
  ['a verb', 'mortar volume gr', ['grow']],
  ['a verb or a name', 'mortar volume f', ['forecast', 'films']],
  ['a name after a verb', 'mortar volume grow ', ['films']],
  ['a name after a plural and a verb', 'mortar servers retire ', ['gluster1', 'gluster2']],
  ['an option of the list of a noun', 'mortar server --z', ['--zone']],
  ['a column of the list of a noun', 'mortar server --sort la', ['last-seen']],
  ['a format', 'mortar servers -o n', ['name']],
  ['a column', 'mortar servers --sort la', ['last-seen']],
  ['a volume', 'mortar grow ', ['films']],
  ['a volume after its option', 'mortar bricks --volume f', ['films']],
  ['a server', 'mortar maintenance gluster', ['gluster1', 'gluster2']],
  ['a brick', 'mortar replace-brick films g', ['gluster1:/bricks/b1/films']],
  ['the code of a finding', 'mortar mute brick-d', ['brick-down']],
  ['an event', 'mortar journal --event dec', ['decided']],
  ['a status', 'mortar plans --status p', ['proposed', 'paused']],
  ['no name where none is expected', 'mortar status f', []],
])('%s', async (_, line, offered) => {
  const { stdout } = await runMortar(['complete', line], { url });
  expect(stdout.split('\n').flatMap((one) => one.split('\t')[0] || [])).toEqual(offered);
});

test.each([
  ['mortar volumes --url URL ', ['films']],
  ['mortar --url URL volumes f', ['films']],
  ['mortar volumes --url=URL ', ['films']],
  ['mortar volumes --url http://127.0.0.1:1 ', []],
  ['mortar volumes --context nowhere ', []],
])('%s: the names are those of that coordinator', async (line, offered) => {
  const typed = line.includes('URL') ? {} : { url };
  const { stdout } = await runMortar(['complete', line.replace('URL', url)], typed);
  expect(stdout.split('\n').flatMap((one) => one.split('\t')[0] || [])).toEqual(offered);
});

test.each(['mortar wait ', 'mortar plan wait '])(
  '%sis offered only plans that have not ended',
  async (line) => {
    const asked: string[] = [];
    await completeLine(createProgram(ownTerminal()), line, async (args) => {
      asked.push(args.join(' '));
      return '';
    });
    expect(asked).toEqual([
      expect.stringMatching(/^plans .*status!=done.*status!=failed.*status!=cancelled/),
    ]);
  },
);

test('only plans that await it are offered for an approval', async () => {
  const asked: string[] = [];
  const found = await completeLine(createProgram(ownTerminal()), 'mortar plan approve ', async (args) => {
    asked.push(args.join(' '));
    return 'grow-films-1\n';
  });
  expect(found).toEqual([{ word: 'grow-films-1' }]);
  expect(asked).toEqual(['plans -o name --filter status=proposed']);
});

test('bash gets the words without descriptions, and only what follows a colon', async () => {
  const { stdout: script } = await runMortar(['completion', 'bash']);
  const program = `mortar() { [[ $1 != complete ]] || printf 'gluster1:/bricks/b1\\tA brick\\ngluster1:/bricks/b2\\t\\n'; }
    ${script}
    COMP_LINE='mortar replace-brick films gluster1:/b'; COMP_POINT=\${#COMP_LINE}; COMP_WORDS=(mortar)
    _mortar; printf '%s\\n' "\${COMPREPLY[@]}"`;
  // Bash reads the machine's bashrc if its input is a socket, as here.
  expect(execFileSync('bash', ['--norc', '-euc', program], { encoding: 'utf8' })).toBe(
    '/bricks/b1\n/bricks/b2\n',
  );
});
