// Puts commands under their nouns, as the table of nouns says. A command has one parent, so each verb is a second instance of its command.
import type { Command } from 'commander';
import { present } from '../../shared/lib/assert.ts';
import { commandNouns, type Verb } from '../../shared/model/command-nouns.ts';
import { commandAt } from './command-at.ts';
import type { MortarCommand } from './mortar-command.ts';

export type AddCommands = (program: MortarCommand) => void;

/** `adders` has the function that has added each command of `program`. */
export function addNouns(program: MortarCommand, adders: ReadonlyMap<string, AddCommands>): void {
  for (const [noun, { summary, verbs, related }] of Object.entries(commandNouns)) {
    const group = (commandAt(program, [noun]) ?? program.command(noun)).description(summary);
    for (const verb of verbs)
      group.addCommand(createVerb(program, adders, verb), { isDefault: verb.verb === 'list' });
    if (related.length > 0) group.addHelpText('after', () => describeRelated(program, related));
    commandAt(program, [`${noun}s`])?.addHelpText('after', `\nFor all verbs: mortar ${noun} --help`);
  }
}

function createVerb(
  program: MortarCommand,
  adders: ReadonlyMap<string, AddCommands>,
  { verb, short = verb, summary }: Verb,
): Command {
  const words = short.split(' ');
  const spare = program.createCommand().copyInheritedSettings(program);
  adders.get(words[0] ?? '')?.(spare);
  const command = present(commandAt(spare, words), `the command ${short}`).name(verb);
  if (summary !== undefined) command.description(summary);
  if (verb === 'show') command.registeredArguments[0]?.argRequired();
  return command;
}

function describeRelated(program: Command, related: readonly string[]): string {
  const width = Math.max(...related.map(({ length }) => length));
  const lines = related.map(
    (words) => `  mortar ${words.padEnd(width)}  ${commandAt(program, words.split(' '))?.description()}`,
  );
  return ['\nRelated:', ...lines].join('\n');
}
