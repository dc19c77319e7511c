// Completes a command line for all shells. Names of volumes, servers and plans come from the lists of the coordinator.
import type { Argument, Command, Option } from 'commander';
import { replacementOf } from '../../shared/model/command-nouns.ts';
import { journalEvents } from '../../shared/model/plan/journal-events.ts';
import { planStatuses } from '../../shared/model/plan/plan-statuses.ts';
import { commandAt, nounOf } from './command-at.ts';
import { pathOf } from './help-layout.ts';

export interface Candidate {
  readonly word: string;
  readonly description?: string;
}

/** Options that name the coordinator, whose names are offered. */
const connecting = ['--url', '--fingerprint', '--context'];

/** The values of options that are not checked here, because a newer coordinator may have more. */
const wordsOf: Readonly<Record<string, readonly string[]>> = { event: journalEvents, status: planStatuses };

const notEnded = ['status!=done', 'status!=failed', 'status!=cancelled'];
/** Conditions for the plans to which `mortar wait` and the commands of `mortar plan` apply. */
const plansFor: Readonly<Record<string, readonly string[]>> = {
  approve: ['status=proposed'],
  pause: ['status=running'],
  resume: ['status=paused'],
  cancel: [...notEnded, 'status!=stopping'],
  wait: notEnded,
};

/** Runs the command with these arguments, and returns what it prints; null if it fails. */
export type Ask = (args: readonly string[]) => Promise<string | null>;

/** Returns the words that may replace the last word of `line`, which starts with the name of the program. */
export async function completeLine(program: Command, line: string, ask: Ask): Promise<Candidate[]> {
  const words = line.trimStart().split(/\s+/).slice(1);
  const begun = words.pop() ?? '';
  const connection: string[] = [];
  let command = program;
  let operands = 0;
  let open: Option | undefined;
  for (const word of words) {
    const isValue = open !== undefined;
    if (connecting.includes(open?.long ?? '')) connection.push(`${open?.long}=${word}`);
    if (!isValue && connecting.some((name) => word.startsWith(`${name}=`))) connection.push(word);
    const option = isValue ? undefined : findOption(command, word);
    open = option?.required === true ? option : undefined;
    if (isValue || word.startsWith('-')) continue;
    const noun = command.parent === program ? nounOf(program, command.name()) : undefined;
    const next = operands > 0 ? undefined : commandAt(noun ?? command, [word]);
    if (next === undefined) operands += 1;
    else command = next;
  }
  const askThere: Ask = (args) => ask([...args, ...connection]);
  const all = await (open === undefined
    ? afterCommand(program, command, operands, begun, askThere)
    : valuesOf(program, orItsList(command), open, askThere));
  const matching = all.filter(({ word }) => word.startsWith(begun));
  // Older spellings are offered only to those who have begun one.
  const usual = matching.filter(({ word }) => command !== program || replacementOf(word) === undefined);
  return usual.length > 0 ? usual : matching;
}

/** A noun without a verb is its list. */
function orItsList(command: Command): Command {
  return commandAt(command, ['list']) ?? command;
}

/** Options may stand before the command that has them. */
function findOption(command: Command, word: string): Option | undefined {
  const own = command.options.find(({ long, short }) => word === long || word === short);
  if (own !== undefined || !word.startsWith('-')) return own;
  for (const one of command.commands) {
    const found = findOption(one, word);
    if (found !== undefined) return found;
  }
  return undefined;
}

async function afterCommand(
  program: Command,
  command: Command,
  operands: number,
  begun: string,
  ask: Ask,
): Promise<Candidate[]> {
  const help = command.createHelp();
  if (begun.startsWith('-')) {
    return help
      .visibleOptions(orItsList(command))
      .map(({ long, short, description }) => ({ word: long ?? short ?? '', description }));
  }
  const commands = operands > 0 ? [] : help.visibleCommands(command);
  const argument = orItsList(command).registeredArguments[operands];
  return [
    ...commands.map((one) => ({ word: one.name(), description: one.description() })),
    ...(argument === undefined ? [] : await namesFor(program, command, argument, ask)),
  ];
}

async function valuesOf(program: Command, command: Command, option: Option, ask: Ask): Promise<Candidate[]> {
  const words = option.argChoices ?? wordsOf[option.name()];
  if (words !== undefined) return words.map((word) => ({ word }));
  if (['--sort', '--columns', '--filter'].includes(option.long ?? '')) {
    const [titles = ''] = ((await ask([...pathOf(command), '-o', 'csv'])) ?? '').split('\n');
    return titles.split(',').map((word) => ({ word }));
  }
  return await namesOf(program, option.name(), ask);
}

async function namesFor(
  program: Command,
  command: Command,
  argument: Argument,
  ask: Ask,
): Promise<Candidate[]> {
  if (argument.argChoices !== undefined) return argument.argChoices.map((word) => ({ word }));
  const conditions = argument.name() === 'plan' ? plansFor[command.name()] : [];
  if (argument.name() !== 'code') return await namesOf(program, argument.name(), ask, conditions);
  const { findingCodes } = await import('../../shared/model/findings/finding.ts');
  return findingCodes.map((word) => ({ word }));
}

/** Returns the names that `mortar volumes` lists for `volume`, of those that match all `conditions`. */
async function namesOf(
  program: Command,
  noun: string,
  ask: Ask,
  conditions: readonly string[] = [],
): Promise<Candidate[]> {
  const list = program.commands.find((one) => one.name() === `${noun}s`);
  if (list === undefined) return [];
  const filters = conditions.flatMap((condition) => ['--filter', condition]);
  const names = ((await ask([list.name(), '-o', 'name', ...filters])) ?? '').split('\n');
  return names.filter((word) => word !== '').map((word) => ({ word }));
}
