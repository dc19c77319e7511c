// `--wait`: shows the progress of something until it is over. On a terminal it is one line that changes; elsewhere there is a line for each
// step, and one each minute.
import { type Command, Option } from 'commander';
import { shortenText } from '../../shared/lib/printed-commands.ts';
import type { Run } from './run.ts';
import { printable } from './table.ts';
import { keepLooking } from './watch.ts';

export interface Progress {
  /** What is in progress, such as a step. */
  readonly step: string;
  /** How far it is, such as `25%, about 12 m left`. */
  readonly detail: string;
  readonly isOver: boolean;
}

const pauseMs = 60_000;

/** Makes `command` wait `until` something is done, unless users type `--no-wait`. They may also type `--wait`. */
export function waitByDefault<Kind extends Command>(command: Kind, until: string): Kind {
  return command
    .option('--no-wait', `Do not wait until ${until}`)
    .addOption(new Option('--wait', `Wait until ${until}`).default(true).hideHelp());
}

/** Calls `look` after each change in the cluster until it is over. The coordinator may restart meanwhile. */
export async function follow({ client, terminal }: Run, look: () => Promise<Progress>): Promise<void> {
  const { width, height } = terminal;
  let last = { step: '', at: 0 };
  const show = (words: string, step: string) => {
    const text = printable(words);
    if (height !== null && width !== null) {
      const line = shortenText(text, width - 1);
      return terminal.complain(`\r${line}\u001b[K`);
    }
    const now = Date.now();
    if (step === last.step && now - last.at < pauseMs) return;
    last = { step, at: now };
    terminal.complain(`${text}\n`);
  };
  await keepLooking(
    client,
    async () => {
      const { step, detail, isOver } = await look();
      if (!isOver) show(detail === '' ? step : `${step}: ${detail}`, step);
      return !isOver;
    },
    (problem) => show(problem, problem),
  );
  if (height !== null) terminal.complain('\r\u001b[K');
}
