// `mortar usage VOLUME`: shows what takes the space of a volume and of its disks.
import { Option } from 'commander';
import { formatDuration } from '../../../shared/lib/duration.ts';
import {
  amountTitles,
  describeAge,
  describeAmount,
  describeUnscanned,
  describeWasteAmount,
  trashTitle,
  wasteTitle,
} from '../../../shared/model/volume/usage-words.ts';
import type { UsageView } from '../../api/views/usage-view.ts';
import type { Field } from '../../columns/field.ts';
import {
  directoryFields,
  diskUsageFields,
  fileFields,
  leftoverFields,
  leftoversOn,
} from '../../columns/load.ts';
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
  const { scannedAt, unscanned, directories, largestFiles, disks } = usage;
  const line = (title: string, text: string): string => `${`${title}:`.padEnd(18)}${text}`;
  const ago = (at: number): string => `${formatDuration(Math.max(0, Date.now() - at))} ago`;
  const lines = [
    describeUnscanned(unscanned, usage.volume),
    scannedAt === null ? null : line('Scanned', ago(scannedAt)),
    ...amountTitles.map(([key, title]) => line(title, describeAmount(usage[key]))),
    usage.waste
      ? line(wasteTitle, `${describeWasteAmount(usage.waste)}, counted ${ago(usage.waste.countedAt)}`)
      : null,
    usage.trash ? line(trashTitle, describeAmount(usage.trash)) : null,
  ];
  const table = <Item>(fields: readonly Field<Item>[], items: readonly Item[]): string =>
    renderList({ fields, empty: '' }, items, width);
  return [
    `${lines.filter((text) => text !== null).join('\n')}\n`,
    table(directoryFields, directories),
    table(fileFields, largestFiles),
    table(diskUsageFields, disks),
    table(leftoverFields, leftoversOn(disks)),
    scannedAt === null ? '' : `${describeAge(usage.volume)}\n`,
  ]
    .filter((part) => part !== '')
    .join('\n');
}
