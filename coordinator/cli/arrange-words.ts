// Accepts words in the order in which users type them, and not only in the one that commander expects, and names a misspelt command.
import type { Command } from 'commander';
import { didYouMean, nearest } from '../../shared/lib/did-you-mean.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { commandAt, nounOf } from './command-at.ts';

/**
 * Returns `args` with the options before the command moved behind its arguments (`mortar --json status`), and the plural before a verb as
 * the singular (`mortar plans approve ID`). Options of `program` itself stay.
 */
export function arrangeWords(program: Command, args: readonly string[]): readonly string[] {
  let at = 0;
  while (args[at]?.startsWith('-') === true) {
    const word = args[at] as string;
    if (word === '--' || hasOption(program, word)) return args;
    at += takesValue(program, word) ? 2 : 1;
  }
  const [options, [name, ...rest]] = [args.slice(0, at), args.slice(at)];
  if (name === undefined) return args;
  const end = rest.includes('--') ? rest.indexOf('--') : rest.length;
  const noun = nounOf(program, name);
  const words = rest.toSpliced(end, 0, ...options);
  const verb = noun && commandAt(noun, words.slice(0, 1));
  const isPlace = takesPlace(noun === undefined ? commandAt(program, [name]) : verb);
  return [noun && verb ? noun.name() : name, ...words.flatMap((word) => (isPlace ? splitPlace(word) : word))];
}

/** Whether the command has the arguments SERVER and MOUNT. */
function takesPlace(found: Command | undefined): boolean {
  const [server, mount] = found?.registeredArguments.map((argument) => argument.name()) ?? [];
  return server === 'server' && mount === 'mount';
}

/** Returns the two arguments in `gluster1:/bricks/b1`, as `mortar slots -o name` prints a slot. */
function splitPlace(word: string): readonly string[] {
  const [, server, mount] = /^([^-:/][^:/]*):(\/.*)$/s.exec(word) ?? [];
  return server === undefined || mount === undefined ? [word] : [server, mount];
}

/** Whether the next word is the value of the option `word`, which any command may have. */
function takesValue(command: Command, word: string): boolean {
  return hasOption(command, word, true) || command.commands.some((one) => takesValue(one, word));
}

function hasOption({ options }: Command, word: string, hasValue = false): boolean {
  return options.some(({ long, short, required }) => [long, short].includes(word) && (!hasValue || required));
}

/**
 * Throws MortarError('bad-input') if the second of `words` can only be a command, and its group has none of this name. Commander would take
 * it for an argument of the group's list, which is its default command.
 */
export function refuseUnknownCommand(program: Command, [name = '', ...rest]: readonly string[]): void {
  const group = commandAt(program, [name]);
  const names = group?.commands.map((command) => command.name()) ?? [];
  const list = group?.commands.find((command) => command.name() === 'list');
  const end = rest.findIndex((word) => word.startsWith('-'));
  const [word = '', ...others] = end < 0 ? rest : rest.slice(0, end);
  const isArgument = others.length < (list?.registeredArguments.length ?? Number.POSITIVE_INFINITY);
  if (word === '' || isArgument || word === 'help' || commandAt(program, [name, word]) !== undefined) return;
  const hint = nearest(word, names) === null ? `; use one of ${names.join(', ')}` : didYouMean(word, names);
  throw new MortarError('bad-input', `unknown command "${name} ${word}"${hint}`);
}
