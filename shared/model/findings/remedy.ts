// The text of a remedy, and the command at its end. The command is also kept apart, so that it can get a line of its own for copying.
import type { Advice } from './catalogue/finding-kind.ts';
import type { Finding } from './finding.ts';

export type Remedy = Pick<Finding, 'remedy' | 'command'>;

/** `fill` replaces the placeholders in a text. */
export function writeRemedy(
  { remedy, command, on }: Pick<Advice, 'remedy' | 'command' | 'on'>,
  fill: (text: string) => string = (text) => text,
): Remedy {
  if (command === undefined) return { remedy: fill(remedy) };
  const [where, text] = [on === undefined ? 'Run:' : `On ${fill(on)}:`, fill(command)];
  return { remedy: `${fill(remedy)} ${where} ${text}`, command: { where, text } };
}

export function wordsBeforeCommand({ remedy, command }: Remedy): string {
  return command === undefined ? remedy : remedy.slice(0, -` ${command.where} ${command.text}`.length);
}
