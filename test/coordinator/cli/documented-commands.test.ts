// The real parser accepts every `mortar` command in the README and the guide. None of them is carried out.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { arrangeWords, refuseUnknownCommand } from '../../../coordinator/cli/arrange-words.ts';
import { createProgram } from '../../../coordinator/cli/program.ts';
import { ownTerminal } from '../../../coordinator/cli/terminal.ts';
import { respell } from '../../support/tidy/respell.ts';

const root = join(import.meta.dirname, '../../..');
const pages = globSync(['README.md', 'packaging/documentation/guide/*.md'], { cwd: root });

const codeBlock = /^```.*?^```|^ {4}[^\n]*/gms;
const codeInSentence = /(?<=`)mortar [^`\n]+/g;
/** From the start of a line, a prompt, an operator or a quote, to a comment, an operator or the end of the line. */
const command = /(?<=(?:^|[$|&;:('"]) *)mortar +((?:"[^"\n]*"|'[^'\n]*'|[^\n#|&;<>)'"])+)/gm;
const accepted = new Error('accepted');

/** Returns one line for each command in the Markdown `text` that the parser refuses. */
function refusedCommands(text: string): string[] {
  const refusedIn = (code: string, isInSentence: boolean): string[] =>
    [...code.replaceAll('\\\n', ' ').matchAll(command)].flatMap(([line, rest = '']) => {
      const words = rest.match(/(?:"[^"]*"|'[^']*'|\S)+/g)?.map((word) => word.replaceAll(/["']/g, '')) ?? [];
      const why = whyRefused(words);
      // A sentence may name a command without its arguments.
      const isOnlyNamed =
        isInSentence && !words.some((word) => word.startsWith('-')) && why?.includes('required');
      return why === null || isOnlyNamed ? [] : [`${line.trim()}: ${why}`];
    });
  return [
    ...refusedIn(text.match(codeBlock)?.join('\n') ?? '', false),
    ...refusedIn(text.match(codeInSentence)?.join('\n') ?? '', true),
  ];
}

function whyRefused(args: readonly string[]): string | null {
  const program = createProgram({ ...ownTerminal(), write() {}, complain() {} }).hook('preAction', () => {
    throw accepted;
  });
  try {
    const words = arrangeWords(program, args);
    refuseUnknownCommand(program, words);
    program.parse(words, { from: 'user' });
    return 'it has no action';
  } catch (error) {
    // Help and version end with the exit code 0.
    const { exitCode, message } = error as Error & { exitCode?: number };
    return error === accepted || exitCode === 0 ? null : message;
  }
}

test.each(pages)('the commands in %s parse', (path) => {
  expect(refusedCommands(readFileSync(join(root, path), 'utf8'))).toEqual([]);
});

test.each(pages)('%s spells commands as noun and verb', (path) => {
  const lines = readFileSync(join(root, path), 'utf8').split('\n');
  expect(lines.filter((line) => line !== respell(line))).toEqual([]);
});

test('hints and remedies spell commands as noun and verb', () => {
  // These have the marks by which Mortar finds its part of a file.
  const released = /privileged\/configuration\/(hosts-block|nfs\/\w+-config)/;
  const sources = globSync('{agent,coordinator,shared}/**/*.{ts,tsx}', { cwd: root });
  const lines = sources
    .filter((path) => !released.test(path))
    .flatMap(
      (path) => readFileSync(join(root, path), 'utf8').match(/^(?! *(\/\/|\/?\*)).*mortar .*/gm) ?? [],
    );
  expect(lines.filter((line) => line !== respell(line))).toEqual([]);
});

test.each([
  ['Run `mortar helth`.', 'unknown command'],
  ['    mortar plan aprove ID', 'unknown command'],
  ['    $ mortar status \\\n      --jsn', 'unknown option'],
  ['```sh\nmortar grow # films\n```', 'missing required argument'],
  ["    ssh old 'mortar thaw now' | cat", 'too many arguments'],
  ['    mortar status && mortar volumes -o xml', 'is invalid'],
])('the mistake in %j is found', (text, reason) => {
  expect(refusedCommands(text)).toEqual([expect.stringContaining(reason)]);
});
