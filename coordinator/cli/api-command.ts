// Shared by all commands: the address and certificate of the coordinator, and the form of the output.
import { type Argument, type Command, type CommandOptions, InvalidArgumentError, Option } from 'commander';
import { didYouMean, nearest } from '../../shared/lib/did-you-mean.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { type Client, createClient } from './client.ts';
import { findCoordinator } from './coordinator-address.ts';
import { fold } from './fold.ts';
import { listOptions, sharedOptions } from './help-layout.ts';
import { type Choice, chooseFields, chooseItems, unseenNames } from './list/choose.ts';
import { adviseWide, type List, type NamedThing, renderList, writeCsv, writeNames } from './list/list.ts';
import { optionOf } from './option-of.ts';
import { printableLines } from './table.ts';
import type { Terminal } from './terminal.ts';
import { warn } from './warn.ts';

export interface Run {
  readonly client: Client;
  /** With `-o wide`, it has no limit on the width, as if the output was not a terminal. */
  readonly terminal: Terminal;
  /** Whether `-o wide` requests all details. */
  readonly isWide: boolean;
  /** Writes `value` in the wanted format, as a text from `render` by default. */
  show<T>(value: T, render: (value: T) => string): void;
  /** Writes the items of `answer`, as a table by default. */
  showList<Item>(answer: Listed<Item>, list: List<Item>): Promise<void>;
}

interface Listed<Item> {
  readonly items: readonly Item[];
  /** Of a log: not null if it has older entries. */
  readonly next?: string | null;
}

/** Lists that refuse a filter with an unknown name. */
const listsByName: Record<NamedThing, string> = {
  volume: '/v1/bricks',
  server: '/v1/slots',
  code: '/v1/findings',
  subject: '/v1/findings',
};

const formats = ['table', 'wide', 'json', 'yaml', 'name', 'csv'] as const;

/** An option or argument with one of these words, in any letter case. Other programs accept `-o=json`, too. */
export function oneOf<Kind extends Option | Argument>(option: Kind, words: readonly string[]): Kind {
  option.choices(words);
  option.argParser((text) => {
    const word = text.trim().toLowerCase().replace(/^=/, '');
    if (words.includes(word)) return word;
    const meant = nearest(word, words);
    const hint = meant === null ? '' : ` Did you mean ${meant}?`;
    throw new InvalidArgumentError(`Allowed choices are ${words.join(', ')}.${hint}`);
  });
  return option;
}

/** For commands that need no coordinator. `apiCommand` includes it. */
export function jsonOption(): Option {
  return new Option('--json', 'Print JSON').helpGroup(sharedOptions);
}

/** Adds a command to `parent`, with the options that all commands share. `usage` is its name and arguments in commander's notation. */
export function apiCommand(
  parent: Command,
  usage: string,
  summary: string,
  settings: CommandOptions = {},
): Command {
  const options = [
    oneOf(new Option('-o, --output <format>', 'Output format; wide has all details'), formats),
    jsonOption(),
    new Option('--url <url>', 'Coordinator URL (default: the coordinator on this host)').env('MORTAR_URL'),
    new Option('--fingerprint <sha256>', 'Certificate fingerprint, if no trusted CA signed it').env(
      'MORTAR_FINGERPRINT',
    ),
    new Option('--context <name>', "Cluster in your configuration; see 'mortar contexts'"),
  ];
  return withOptions(parent.command(usage, settings).description(summary), sharedOptions, options);
}

/** Adds a command that prints a list, with the options that all lists share. It is the default of a group, so `mortar token` lists tokens. */
export function listCommand(parent: Command, usage: string, summary: string): Command {
  const options = [
    new Option('--sort <columns>', 'Sort by columns, such as free or -size,volume'),
    new Option('--filter <condition>', 'Only matching rows, such as "free<20%"; repeatable').argParser(
      collect,
    ),
    new Option('--columns <columns>', 'Only these columns, separated by commas'),
    new Option('--no-headers', 'Omit the column titles'),
  ];
  const isDefault = parent.parent !== null;
  return withOptions(apiCommand(parent, usage, summary, { isDefault }), listOptions, options);
}

function withOptions(command: Command, heading: string, options: readonly Option[]): Command {
  for (const option of options) command.addOption(option.helpGroup(heading));
  return command;
}

function collect(value: string, before: readonly string[] = []): readonly string[] {
  return [...before, value];
}

interface ApiOptions extends Choice {
  url?: string;
  fingerprint?: string;
  context?: string;
  json?: boolean;
  output?: (typeof formats)[number];
  headers?: boolean;
  watch?: boolean;
}

/** Throws MortarError('bad-input') for an option that only lists have. Commands that change something call it before they do. */
function refuseListOptions(options: ApiOptions): void {
  const { output } = options;
  const misplaced = [
    ...(output === 'name' || output === 'csv' ? [`-o ${output}`] : []),
    ...(['sort', 'filter', 'columns'] as const).flatMap((name) =>
      options[name] === undefined ? [] : [`--${name}`],
    ),
  ];
  if (misplaced.length > 0) throw new MortarError('bad-input', `${misplaced[0]} is only for lists`);
}

const warned = new WeakSet<Command>();

/** A watched command has a new client for each look. */
function warnOnce(command: Command, terminal: Terminal, sentence: string): void {
  if (!warned.has(command)) warn(terminal, sentence);
  warned.add(command);
}

/** Returns the context of a called command. `isEndless` is for commands that write several values. */
export async function runOf(
  command: Command,
  terminal: Terminal,
  isEndless = command.opts<ApiOptions>().watch === true,
): Promise<Run> {
  const options = command.opts<ApiOptions>();
  const { json, output = json === true ? 'json' : 'table', headers = true } = options;
  const isList = command.options.some(({ long }) => long === '--sort');
  if (!isList) refuseListOptions(options);
  const { url, isFingerprintShared, ...credentials } = await findCoordinator({
    ...options,
    isTyped: (option) => command.getOptionValueSource(option) === 'cli',
  });
  // Its import takes longer than most commands.
  const yaml = output === 'yaml' ? await import('yaml') : null;

  /** Returns null if `output` is for people. */
  function serialise(value: unknown): string | null {
    // YAML 1.1, so that older readers do not take the policy mode "off" for false.
    if (yaml !== null) return `${isEndless ? '---\n' : ''}${yaml.stringify(value, { version: '1.1' })}`;
    // With several values, each one is a single line, so programs can separate them.
    return output === 'json' ? `${JSON.stringify(value, null, isEndless ? 0 : 2)}\n` : null;
  }

  /** Writes an exact text: all of it to other programs, but no control characters to a terminal. */
  function writeExact(text: string): void {
    terminal.write(terminal.width === null ? text : printableLines(text));
  }

  const isWide = output === 'wide';
  const sheet = isWide ? { ...terminal, width: null } : terminal;
  // Programs may ask for what does not exist yet.
  const isStrict = output !== 'json';
  const client = createClient(url, {
    ...credentials,
    warn: isFingerprintShared === true ? (sentence) => warnOnce(command, terminal, sentence) : undefined,
    isStrict,
    optionOf: (field) => optionOf(command, field),
  });
  return {
    client,
    terminal: sheet,
    isWide,
    show(value, render) {
      refuseListOptions(options);
      const exact = serialise(value);
      if (exact === null) terminal.write(fold(render(value), sheet.width));
      else writeExact(exact);
    },
    async showList(answer, list) {
      if (options.columns !== undefined && ['json', 'yaml', 'name'].includes(output))
        throw new MortarError('bad-input', '--columns is only for tables and csv');
      const fields = chooseFields(list.fields, options.columns);
      const isForPeople = output === 'table' || output === 'wide';
      const choice = { ...options, sort: options.sort ?? (isForPeople ? list.sort : undefined) };
      const all = isForPeople && list.isLog === true ? answer.items.toReversed() : answer.items;
      const items = chooseItems(list, all, choice, Date.now());
      const place = answer.next == null ? '' : ` among the newest ${answer.items.length} entries`;
      for (const { thing, name, known } of unseenNames(list, all, choice)) {
        if (thing !== 'item') await client.get(listsByName[thing], { [thing]: name, limit: 1 });
        else if (isStrict && all.length > 0)
          throw new MortarError('not-found', `the list has no ${name}${place}${didYouMean(name, known)}`);
      }
      if (output === 'name') return writeExact(writeNames(list, items));
      if (output === 'csv') return writeExact(writeCsv({ fields }, items, headers));
      const empty = answer.items.length === 0 ? list.empty : `No matching rows${place}.\n`;
      const exact = serialise({ ...answer, items });
      if (exact !== null) return writeExact(exact);
      const advice = sheet.width === null || !headers ? '' : adviseWide(fields, items);
      const table = renderList({ fields, empty }, items, sheet.width, headers);
      terminal.write(fold(table + advice, sheet.width));
    },
  };
}
