// Reads the newest entries of a log, or those of a period: `--limit`, `--since` and `--until`.

import { InvalidArgumentError } from 'commander';
import { MortarError } from '../../shared/lib/errors.ts';
import type { ItemOf } from '../api/contract.ts';
import { readTime } from '../columns/kinds.ts';
import { type Page, pageLimit, type Query } from './client.ts';
import type { MortarCommand } from './mortar-command.ts';
import type { Run } from './run.ts';

export interface Period {
  readonly limit: number;
  readonly since?: string;
  readonly until?: string;
}

export function withPeriod(command: MortarCommand): MortarCommand {
  return command
    .option('--limit <count>', `Maximum number of entries, up to ${pageLimit}`, readCount, 50)
    .option('--since <time>', 'Only newer entries: 2h, 3d, 2026-12-20 or "2026-12-20 18:30" (UTC)')
    .option('--until <time>', 'Only older entries');
}

/** Returns the newest entries of the log at `path` within the period, newest first. Throws MortarError('bad-input') for an invalid time. */
export async function readLog<Path extends '/v1/journal' | '/v1/audit'>(
  { command, client, terminal }: Run,
  path: Path,
  query: Query = {},
): Promise<Page<ItemOf<Path>>> {
  const { limit, since, until } = command.opts<Period>();
  const read = (wanted: Query) => client.get(path, wanted) as Promise<Page<ItemOf<Path>>>;
  if (since === undefined && until === undefined) return read({ ...query, limit });
  const now = Date.now();
  const timeOf = (text?: string) => (text === undefined ? undefined : Math.max(0, readTime(text, now)));
  const [from, to] = [timeOf(since), timeOf(until)];
  if (from !== undefined && to !== undefined && from >= to)
    throw new MortarError('bad-input', `--since ${since} is not before --until ${until}`);
  const wanted = { ...query, since: from, until: to, limit: pageLimit };
  const most = command.getOptionValueSource('limit') === 'default' ? pageLimit : limit;
  const items: ItemOf<Path>[] = [];
  let cursor: string | undefined;
  do {
    const page = await read({ ...wanted, cursor });
    items.push(...page.items);
    cursor = page.next ?? undefined;
  } while (cursor !== undefined && items.length <= most);
  if (items.length > most)
    terminal.complain(`Only the newest ${most} entries are shown. For older ones, use --until.\n`);
  return { items: items.slice(0, most), next: null };
}

/** Returns the value of `--limit`. Throws InvalidArgumentError, to which commander adds the name of the option. */
function readCount(text: string): number {
  const count = Number(text);
  if (!Number.isInteger(count) || count < 1 || count > pageLimit) {
    throw new InvalidArgumentError(`expected a number from 1 to ${pageLimit}.`);
  }
  return count;
}
