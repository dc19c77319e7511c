// The output of the command. Colours are used only on a terminal, and not if NO_COLOR is set.

import { isatty } from 'node:tty';
import { styleText } from 'node:util';
import { printable } from './table.ts';

export type Colour = 'red' | 'yellow' | 'green';

export interface Terminal {
  write(text: string): void;
  /** Writes to standard error. */
  complain(text: string): void;
  /** Returns the line that the user types. A secret is not shown. Missing if input or output is not a terminal. */
  readonly ask?: (question: string, isSecret?: boolean) => Promise<string>;
  /** Width in columns. Null if the output is not a terminal. */
  readonly width: number | null;
  /** Height in lines. Null if the output is not a terminal, or if the terminal cannot be repainted. */
  readonly height: number | null;
  /** Returns `text` with a colour if colours are enabled. */
  paint(text: string, colour: Colour): string;
  /** Sets the exit code: 0 OK, 1 error, 2 attention required. `--nagios` has its own codes. */
  exitWith(code: 0 | 1 | 2 | 3): void;
}

/** For terminals that do not report their size. A serial console reports 0. */
const usualSize = { columns: 80, rows: 24 };

export function ownTerminal(): Terminal {
  const isTty = process.stdout.isTTY === true;
  // A shell in an editor has a user, but supports neither repainting nor colours.
  const canPaint = isTty && process.env.TERM !== 'dumb';
  const hasColour = canPaint && (process.env.NO_COLOR ?? '') === '';
  return {
    write: (text) => void process.stdout.write(text),
    complain: (text) => void process.stderr.write(text),
    ...(isTty && isatty(0) && isatty(2) && { ask }),
    // Read at each use, because the window may change its size during `--watch`.
    get width() {
      return isTty ? process.stdout.columns || usualSize.columns : null;
    },
    get height() {
      return canPaint ? process.stdout.rows || usualSize.rows : null;
    },
    paint: (text, colour) => (hasColour ? styleText(colour, text, { validateStream: false }) : text),
    exitWith(code) {
      process.exitCode = code;
    },
  };
}

/** The end of the input is an empty answer. */
async function ask(question: string, isSecret = false): Promise<string> {
  const { createInterface } = await import('node:readline');
  // As a terminal without an output, it reads the keys and shows none.
  const lines = createInterface({ input: process.stdin, terminal: isSecret });
  process.stderr.write(question);
  const { value = '' } = await lines[Symbol.asyncIterator]().next();
  lines.close();
  if (isSecret) process.stderr.write('\n');
  return value;
}

/** Warnings go to standard error, so they change neither the output nor the exit code. */
export function warn(terminal: Terminal, sentence: string): void {
  terminal.complain(`mortar: warning: ${printable(sentence)}\n`);
}
