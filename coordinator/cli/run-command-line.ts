// Runs the `mortar` command once and sets its exit code. It accesses the process only through the terminal.
import { type Command, CommanderError } from 'commander';
import { MortarError } from '../../shared/lib/errors.ts';
import { arrangeWords, refuseUnknownCommand } from './arrange-words.ts';
import { type Ask, completeLine } from './complete-line.ts';
import { runAsCheck } from './nagios.ts';
import { createProgram } from './program.ts';
import { printable } from './table.ts';
import type { Terminal } from './terminal.ts';

/** Runs `mortar` with `args`. Errors are written to `terminal` and set the exit code 1. Only bugs are thrown. */
export function runCommandLine(args: readonly string[], terminal: Terminal): Promise<void> {
  // Before the arguments are parsed, because a mistake in them must not exit with 1, which means WARNING.
  return args.includes('--nagios') ? runAsCheck(terminal, (check) => run(args, check)) : run(args, terminal);
}

async function run(args: readonly string[], terminal: Terminal): Promise<void> {
  try {
    const program = createProgram(terminal, args[0]);
    // Only for the scripts of `mortar completion`, so it is no command.
    if (args[0] === 'complete' && args[1] !== undefined) return await complete(program, args[1], terminal);
    const words = arrangeWords(program, args);
    refuseUnknownCommand(program, words);
    await program.parseAsync(words, { from: 'user' });
  } catch (error) {
    if (error instanceof CommanderError) {
      // Help and version also end here, with exit code 0. Commander has already written the output.
      if (error.code === 'commander.unknownOption' && args.every((word) => word.startsWith('-')))
        terminal.complain('Name a command: mortar status --json\n');
      return terminal.exitWith(error.exitCode === 0 ? 0 : 1);
    }
    if (!(error instanceof MortarError)) throw error;
    for (const line of error.message.split('\n')) terminal.complain(`mortar: ${printable(line)}\n`);
    terminal.exitWith(1);
  }
}

/** Writes each word that can end `line`, and its description after a tab. */
async function complete(program: Command, line: string, terminal: Terminal): Promise<void> {
  const found = await completeLine(program, line, askOn(terminal));
  terminal.write(found.map(({ word, description = '' }) => `${word}\t${description}\n`).join(''));
}

function askOn(terminal: Terminal): Ask {
  return async (args) => {
    const parts: string[] = [];
    let hasFailed = false;
    await runCommandLine(args, {
      ...terminal,
      width: null,
      height: null,
      write: (part) => void parts.push(part),
      complain() {},
      exitWith(code) {
        hasFailed = code === 1;
      },
    });
    return hasFailed ? null : parts.join('');
  };
}
