// A volume or a server may be named like a verb. `mortar volume top` has always shown the volume "top", so it still does if there is one.
import type { Command } from 'commander';
import { spellings } from '../../shared/model/command-nouns.ts';
import { commandAt, nounOf } from './command-at.ts';
import { type Ask, connecting } from './complete-line.ts';

/** Returns `words` with the plural before a verb as the singular: `mortar plans approve ID`. */
export function readVerb(program: Command, words: readonly string[]): readonly string[] {
  const [typed = '', verb = '', ...rest] = words;
  const noun = nounOf(program, typed);
  return noun !== undefined && commandAt(noun, [verb]) !== undefined ? [noun.name(), verb, ...rest] : words;
}

/** Returns null if `words` have one meaning. Otherwise it asks the coordinator, and returns them as the call of a list or of a verb. */
export function chooseNameOrVerb(
  program: Command,
  words: readonly string[],
  ask: Ask,
): Promise<readonly string[]> | null {
  const [typed = '', word = '', ...options] = words;
  const list = listThatTakes(program, typed, word);
  const connection = list === undefined ? null : connectionIn(list, options);
  if (list === undefined || connection === null) return null;
  return ask([`${list.registeredArguments[0]?.name()}s`, '-o', 'name', ...connection]).then((names) => {
    // Without an answer, the plural reports why, as it does for any name.
    const isName = names === null ? typed === list.name() : names.split('\n').includes(word);
    return isName ? [list.name(), word, ...options] : readVerb(program, words);
  });
}

/** Returns the list that took `word` for a name before it became a verb of the noun `typed`. */
function listThatTakes(program: Command, typed: string, word: string): Command | undefined {
  const noun = nounOf(program, typed);
  if (noun === undefined) return undefined;
  const verb = `${noun.name()} ${commandAt(noun, [word])?.name() ?? word}`;
  const isNew = verb === 'server help' || spellings.some(({ long }) => long === verb);
  if (!isNew && !(typed === 'volumes' && commandAt(noun, [word]) !== undefined)) return undefined;
  const list = commandAt(program, [`${noun.name()}s`]);
  return ['volume', 'server'].includes(list?.registeredArguments[0]?.name() ?? '') ? list : undefined;
}

/** Returns those of `words` that name the coordinator; null unless all are options of `list`. */
function connectionIn(list: Command, words: readonly string[]): string[] | null {
  const connection: string[] = [];
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at] as string;
    const flag = word.startsWith('--') ? word.split('=')[0] : word.slice(0, 2);
    const option = list.options.find(({ long, short }) => flag === long || flag === short);
    if (option === undefined) return null;
    const end = option.required && word === flag ? at + 1 : at;
    if (connecting.includes(option.long ?? '')) connection.push(...words.slice(at, end + 1));
    at = end;
  }
  return connection;
}
