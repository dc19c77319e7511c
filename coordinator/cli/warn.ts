// Warnings go to standard error, so they change neither the output nor the exit code.
import { printable } from './table.ts';
import type { Terminal } from './terminal.ts';

export function warn(terminal: Terminal, sentence: string): void {
  terminal.complain(`mortar: warning: ${printable(sentence)}\n`);
}
