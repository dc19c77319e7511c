// `--wait`: shows each phase of something until it is over. A terminal also has the details, in a last line that changes.
import { type Command, Option } from 'commander';
import { shortenText } from '../../shared/lib/printed-commands.ts';
import { reasonLine } from './lasting-reason.ts';
import { nothingShown, type Progress, tellPhase } from './progress-lines.ts';
import type { Run } from './run.ts';
import { printable } from './table.ts';
import { keepLooking } from './watch.ts';

/** Makes `command` wait `until` something is done, unless users type `--no-wait`. They may also type `--wait`. */
export function waitByDefault<Kind extends Command>(command: Kind, until: string): Kind {
  return command
    .option('--no-wait', `Do not wait until ${until}`)
    .addOption(new Option('--wait', `Wait until ${until}`).default(true).hideHelp());
}

/**
 * Calls `look` after each change in the cluster until it returns null. The coordinator may restart meanwhile. `explain` returns further
 * reasons when one has lasted.
 */
export async function follow(
  { client, terminal }: Run,
  look: () => Promise<Progress | null>,
  explain: () => Promise<readonly string[]> = async () => [],
): Promise<void> {
  const { width, height } = terminal;
  const isLive = height !== null && width !== null;
  const erase = isLive ? '\r\u001b[K' : '';
  let shown = nothingShown;
  const write = (lines: readonly string[], detail?: string) => {
    const last = isLive && detail !== undefined ? shortenText(printable(`  ${detail}`), width - 1) : '';
    const text = `${erase}${lines.map((line) => `${printable(line)}\n`).join('')}${last}`;
    if (text !== '') terminal.complain(text);
  };
  const show = (progress: Progress) => {
    const told = tellPhase(shown, progress, { now: performance.now(), isLive });
    shown = told.shown;
    write(told.lines, progress.detail);
    return told.isStuck;
  };
  await keepLooking(
    client,
    async () => {
      const progress = await look();
      if (progress !== null && show(progress)) write((await explain()).map(reasonLine));
      return progress !== null;
    },
    (reason) => show({ phase: shown.phase ?? '', reason }),
  );
  write([]);
}
