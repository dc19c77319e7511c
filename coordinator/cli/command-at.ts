// Finds commands by the words that users type.
import type { Command } from 'commander';

/** Returns the command below `parent` that `words` name, also by aliases. */
export function commandAt(parent: Command, words: readonly string[]): Command | undefined {
  return words.reduce<Command | undefined>(
    (found, word) => found?.commands.find((one) => one.name() === word || one.aliases().includes(word)),
    parent,
  );
}

/** Returns the noun that has `word` as its singular or plural, although the plural may be a list of its own. */
export function nounOf(program: Command, word: string): Command | undefined {
  return program.commands.find(
    (one) => one.commands.length > 0 && [one.name(), `${one.name()}s`, ...one.aliases()].includes(word),
  );
}
