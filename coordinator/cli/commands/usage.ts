// `mortar usage VOLUME`: shows what takes the space of a volume and of its disks.
import { Option } from 'commander';
import type { UsageView } from '../../api/views/usage-view.ts';
import { describeScan, usageFacts, usageTables } from '../../columns/usage.ts';
import { awaitUsage } from '../await-usage.ts';
import { renderList } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';

export function addUsageCommand(program: MortarCommand): void {
  program
    .apiCommand('usage <volume>', 'Show what takes the space of a volume')
    .addOption(
      new Option('--refresh', 'Scan its bricks now at full speed, and wait for that').conflicts('watch'),
    )
    .watchAction(async (run, volume: string, { refresh }: { refresh?: boolean }) => {
      const path = `/v1/volumes/${encodeURIComponent(volume)}/usage` as const;
      run.show(await (refresh ? awaitUsage(run.client, path) : run.client.get(path)), renderUsage);
    });
}

function renderUsage(usage: UsageView, width: number | null): string {
  const facts = usageFacts(usage, Date.now()).map(([title, text]) => `${`${title}:`.padEnd(18)}${text}\n`);
  const tables = usageTables(usage, (_, fields, items) => renderList({ fields, empty: '' }, items, width));
  return [`${describeScan(usage)}\n${facts.join('')}`, ...tables].join('\n');
}
