// The commands of the whole catalogue in a real shell, where every program is a stand-in that prints its arguments.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { renderRemedy } from '../../../../coordinator/cli/commands/health.ts';
import { fold } from '../../../../coordinator/cli/fold.ts';
import { allowCommand } from '../../../../coordinator/core/clients/allow-list.ts';
import { makeFinding } from '../../../../coordinator/core/health/make-finding.ts';
import { recoveryAdvice } from '../../../../coordinator/store/open-intents.ts';
import { printedCommands } from '../../../../shared/lib/printed-commands.ts';
import { shellWord } from '../../../../shared/lib/shell-word.ts';
import { findingCatalogue } from '../../../../shared/model/findings/finding.ts';
import { type Remedy, wordsBeforeCommand } from '../../../../shared/model/findings/remedy.ts';
import { whyNeverSet, whyNotAfterStart } from '../../../../shared/model/volume/unsettable-options.ts';
import { awkwardValues, findingsWith } from './awkward-remedies.ts';

const directory = mkdtempSync(join(tmpdir(), 'mortar-paste-'));
writeFileSync(join(directory, 'matches-a-star'), '');
afterAll(() => rmSync(directory, { recursive: true }));

/** Each call is one line, so the programs of a pipe cannot mix their output. */
const standIns = String.raw`
exec 3>&1
enable -n cd kill
command_not_found_handle() {
  [ "$1" = tee ] && IFS= read -rd '' input
  printf -v call '<%s>' "$@" ${'$'}{input:+"$input"}
  echo "${'$'}{call//$'\n'/¶}" >&3
}`;

function callsOf(commands: readonly string[]): string[] {
  // A redirection would write to this machine.
  const lines = commands.map((command) => command.replace(/ >+ ?\//g, ' | tee /'));
  const { stdout, stderr } = spawnSync('/bin/bash', ['--norc', '-c', [standIns, ...lines].join('\n')], {
    cwd: directory,
    env: { PATH: directory },
    encoding: 'utf8',
  });
  expect(stderr).toBe('');
  return stdout.trimEnd().split('\n').sort();
}

function commandsIn(remedy: Remedy): string[] {
  return [wordsBeforeCommand(remedy).match(printedCommands) ?? [], remedy.command?.text ?? []].flat();
}

function commandsWith(value: string): string[] {
  const sentences = [
    allowCommand('films', value),
    recoveryAdvice(`/missing/${value}/intents.db`),
    whyNeverSet('films', 'cluster.op-version', value),
    whyNeverSet('films', 'features.scrub-freq', value),
    whyNotAfterStart('films', 'storage.linux-aio', value),
  ];
  const remedies = [...findingsWith(value), ...sentences.map((text) => ({ remedy: text ?? '' }))];
  return [...new Set(remedies.flatMap(commandsIn))];
}

const plainCalls = callsOf(commandsWith('plain-value'));

test.each(awkwardValues)('programs get %j where they get a plain value', (value) => {
  expect(plainCalls).toContain('<umount><-l><plain-value>');
  const expected = plainCalls.map((call) =>
    call.replaceAll('plain-value', () => value.replaceAll('\n', '¶')),
  );
  expect(callsOf(commandsWith(value))).toEqual(expected.sort());
});

test.each(awkwardValues)('a narrow terminal breaks no command and no value with %j', (value) => {
  const count = (text: string) => text.split(shellWord(value)).length;
  for (const finding of findingsWith(value)) {
    const shown = fold(renderRemedy(finding), 30);
    for (const command of commandsIn(finding)) expect(shown).toContain(command);
    expect(count(shown), finding.remedy).toBe(count(finding.remedy));
  }
});

test('each value of a list is one argument', () => {
  const finding = makeFinding('removal-open', 'films', '', { as: 'sharded', BRICK: ['a:/b 1', 'a:/b2'] });
  expect(callsOf(commandsIn(finding))).toContain(
    '<gluster><volume><remove-brick><films><a:/b 1><a:/b2><status>',
  );
});

test('the command for an option has no alternatives, which a shell takes for a pipe', () => {
  const commands = commandsIn({ remedy: whyNeverSet('films', 'features.quota', 'off') ?? '' });
  expect(callsOf(commands)).toEqual(['<gluster><volume><quota><films><disable>']);
});

test('no remedy advises wiping a disk', () => {
  expect(JSON.stringify(findingCatalogue).match(/(?<!not )\b(wipe|wipefs|mkfs)\b.{20}/gi)).toBeNull();
});
