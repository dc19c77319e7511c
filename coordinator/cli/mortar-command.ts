// The kinds of commands, and the options that they share. All commands of a program write to its terminal.
import { type Argument, Command, type CommandOptions, InvalidArgumentError, Option } from 'commander';
import { nearest } from '../../shared/lib/did-you-mean.ts';
import { listOptions, sharedOptions } from './help-layout.ts';
import { formats, openRun, type Run } from './run.ts';
import type { Terminal } from './terminal.ts';
import { watch } from './watch.ts';

/** Receives the arguments and the options of its command. */
type ApiAction<Args extends unknown[]> = (run: Run, ...args: Args) => Promise<void>;

// Created once, because each start builds all commands. Their values are stored in the command that is called.
const apiOptions = [
  oneOf(new Option('-o, --output <format>', 'Output format; wide has all details'), formats),
  jsonOption(),
  new Option('--url <url>', 'Coordinator URL (default: the coordinator on this host)').env('MORTAR_URL'),
  new Option('--fingerprint <sha256>', 'Certificate fingerprint, if no trusted CA signed it').env(
    'MORTAR_FINGERPRINT',
  ),
  new Option('--context <name>', "Cluster in your configuration; see 'mortar contexts'"),
];
const choiceOptions = [
  new Option('--sort <columns>', 'Sort by columns, such as free or -size,volume'),
  new Option('--filter <condition>', 'Only matching rows, such as "free<20%"; repeatable').argParser(collect),
  new Option('--columns <columns>', 'Only these columns, separated by commas'),
  new Option('--no-headers', 'Omit the column titles'),
];

export class MortarCommand extends Command {
  readonly terminal: Terminal;

  constructor(name: string | undefined, terminal: Terminal) {
    super(name);
    this.terminal = terminal;
  }

  override createCommand(name?: string): MortarCommand {
    return new MortarCommand(name, this.terminal);
  }

  /** Adds a command that needs a coordinator. `usage` is its name and arguments in commander's notation. */
  apiCommand(usage: string, summary: string, settings: CommandOptions = {}): MortarCommand {
    return this.command(usage, settings).description(summary).addOptions(sharedOptions, apiOptions);
  }

  /** Adds a command that prints a list. It is the default of a group, so `mortar token` lists tokens. */
  listCommand(usage: string, summary: string): MortarCommand {
    const isDefault = this.parent !== null;
    return this.apiCommand(usage, summary, { isDefault }).addOptions(listOptions, choiceOptions);
  }

  /** Makes this command run `act` with a client of its coordinator. */
  apiAction<Args extends unknown[]>(act: ApiAction<Args>): this {
    return this.action(async (...args) => act(await this.openRun(), ...(args as Args)));
  }

  /** The same for a command that only reads. With `--watch`, it runs `look` again after each change. */
  watchAction<Args extends unknown[]>(look: ApiAction<Args>): this {
    this.addOptions(sharedOptions, [new Option('--watch', 'Refresh on every change until interrupted')]);
    return this.action(async (...args) => {
      const lookOn = async (sheet: Terminal) => look(await openRun(this, sheet), ...(args as Args));
      if (this.opts<{ watch?: boolean }>().watch !== true) return await lookOn(this.terminal);
      await watch((await this.openRun()).client, this.terminal, lookOn);
    });
  }

  /** For actions that cannot use `apiAction`. `isEndless` is for those that write several values. */
  openRun(isEndless?: boolean): Promise<Run> {
    return openRun(this, this.terminal, isEndless);
  }

  private addOptions(heading: string, options: readonly Option[]): this {
    for (const option of options) this.addOption(option.helpGroup(heading));
    return this;
  }
}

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

/** Parses a repeatable option. */
export function collect(value: string, before: readonly string[] = []): readonly string[] {
  return [...before, value];
}
