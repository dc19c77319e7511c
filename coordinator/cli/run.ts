// The context in which a command runs: the client of its coordinator, and the form of its output.

import type { Command } from 'commander';
import { didYouMean } from '../../shared/lib/did-you-mean.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import type { ItemOf, PathOf } from '../api/contract.ts';
import type { NamedThing } from '../columns/field.ts';
import type { Client, Credentials, Query } from './client.ts';
import { findCoordinator } from './coordinator-address.ts';
import { fold } from './fold.ts';
import { connectTo } from './group-client.ts';
import { type Learned, recallAddresses } from './learned-addresses.ts';
import { type Choice, chooseFields, chooseItems, unseenNames } from './list/choose.ts';
import { adviseWide, type List, renderList, writeCsv, writeNames } from './list/list.ts';
import { describeNoVolumes } from './no-volumes.ts';
import { optionOf } from './read-option.ts';
import { printableLines } from './table.ts';
import { type Terminal, warn } from './terminal.ts';

export interface Run {
  /** Has the options that the user typed. */
  readonly command: Command;
  readonly client: Client;
  /** Gives no warning while the group has no leader. */
  clientForRestarts(): Client;
  /** With `-o wide`, it has no limit on the width, as if the output was not a terminal. */
  readonly terminal: Terminal;
  /** Writes `value` in the wanted format, as a text from `render` by default. `isWide` says whether `-o wide` requests all details. */
  show<T>(value: T, render: (value: T, width: number | null, isWide: boolean) => string): void;
  /** Writes the items of `answer`, as a table by default. */
  showList<Item>(answer: Listed<Item>, list: List<Item>): Promise<void>;
  /** Does the same for all pages of the list at `path`. */
  showAll<Path extends PathOf<'GET'>>(path: Path, list: List<ItemOf<Path>>, query?: Query): Promise<void>;
}

interface Listed<Item> {
  readonly items: readonly Item[];
  /** Of a log: not null if it has older entries. */
  readonly next?: string | null;
}

/** Lists that refuse a filter with an unknown name. */
const listsByName: Record<NamedThing, PathOf<'GET'>> = {
  volume: '/v1/bricks',
  server: '/v1/slots',
  code: '/v1/findings',
  subject: '/v1/findings',
};

export const formats = ['table', 'wide', 'json', 'yaml', 'name', 'csv'] as const;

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
export function refuseListOptions(options: ApiOptions): void {
  const { output } = options;
  const misplaced = [
    ...(output === 'name' || output === 'csv' ? [`-o ${output}`] : []),
    ...(['sort', 'filter', 'columns'] as const).flatMap((name) =>
      options[name] === undefined ? [] : [`--${name}`],
    ),
  ];
  if (misplaced.length > 0) throw new MortarError('bad-input', `${misplaced[0]} is only for lists`);
}

const warned = new WeakMap<Command, Set<string>>();

/** A watched command has a new client for each look. */
function warnOnce(command: Command, terminal: Terminal, sentence: string): void {
  const said = warned.get(command) ?? new Set<string>();
  if (!said.has(sentence)) warn(terminal, sentence);
  warned.set(command, said.add(sentence));
}

/** Returns the context of a called command. `isEndless` is for commands that write several values. */
export async function openRun(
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
  // --url names the hosts to ask, as for a join.
  const learned: Learned =
    command.getOptionValueSource('url') === 'cli'
      ? { urls: [] }
      : await recallAddresses({ url, ...credentials });
  // Its import takes longer than most commands.
  const yaml = output === 'yaml' ? await import('./write-yaml.ts') : null;

  /** Returns null if `output` is for people. */
  function serialise(value: unknown): string | null {
    if (yaml !== null) return `${isEndless ? '---\n' : ''}${yaml.writeYaml(value)}`;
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
  const settings: Credentials = {
    ...credentials,
    warn: isFingerprintShared === true ? (sentence) => warnOnce(command, terminal, sentence) : undefined,
    warnOfNoLeader: (sentence) => warnOnce(command, terminal, sentence),
    learn: learned.learn,
    isStrict,
    optionOf: (field) => optionOf(command, field),
  };
  const connect = (chosen: Credentials): Client =>
    connectTo([url].flat(), { ...chosen, learned: learned.urls });
  const client = connect(settings);
  const run: Run = {
    command,
    client,
    clientForRestarts: () => connect({ ...settings, warnOfNoLeader() {} }),
    terminal: sheet,
    show(value, render) {
      refuseListOptions(options);
      const exact = serialise(value);
      if (exact === null) terminal.write(fold(render(value, sheet.width, isWide), sheet.width));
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
      const exact = serialise({ ...answer, items });
      if (exact !== null) return writeExact(exact);
      const isInDoubt = answer.items.length === 0 && list.needsVolumes === true;
      const none = isInDoubt ? describeNoVolumes(list, await client.get('/v1/health')) : list.empty;
      const empty = answer.items.length === 0 ? none : `No matching rows${place}.\n`;
      const advice = sheet.width === null || !headers ? '' : adviseWide(fields, items);
      const table = renderList({ fields, empty }, items, sheet.width, headers);
      const footer = list.footer === undefined || !headers ? '' : `\n${list.footer}`;
      const notes = headers && options.columns === undefined ? (list.notes?.(items) ?? '') : '';
      terminal.write(fold(table + notes + advice + footer, sheet.width));
    },
    async showAll(path, list, query) {
      await run.showList({ items: await client.list(path, query) }, list);
    },
  };
  return run;
}
