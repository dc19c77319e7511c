// `mortar usage VOLUME`: shows what takes the space of a volume and of its disks.
import { Option } from 'commander';
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import {
  amountTitles,
  describeAmount,
  describeOrigin,
  describeUnscanned,
  describeWasteAmount,
  diskPartTitles,
  trashTitle,
  wasteTitle,
} from '../../../shared/model/volume/usage-words.ts';
import type { DiskUsageView } from '../../api/views/disk-usage-view.ts';
import type { PathUsage, UsageView } from '../../api/views/usage-view.ts';
import { awaitUsage } from '../await-usage.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { type Column, renderTable } from '../table.ts';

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

type Table = readonly [columns: readonly Column[], rows: readonly string[][]];

const path = (title: string): Column => ({ title, canShrink: true });
const number = (title: string): Column => ({ title: title.toUpperCase(), align: 'right' });
const size = (bytes: number | null): string => (bytes === null ? 'unknown' : formatBytes(bytes));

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
  const tables: Table[] = [
    [[path('DIRECTORY'), number('SIZE'), number('FILES')], directories.map(cellsOf)],
    [[path('LARGEST FILES'), number('SIZE')], largestFiles.map(cellsOf)],
    ...diskTables(disks),
  ];
  return [
    `${lines.filter((text) => text !== null).join('\n')}\n`,
    ...tables.flatMap(([columns, rows]) => (rows.length === 0 ? [] : renderTable(columns, rows, width))),
  ].join('\n');
}

function cellsOf(row: PathUsage): string[] {
  return [row.path, `${row.isPartial ? 'at least ' : ''}${size(row.bytes)}`, `${row.files}`];
}

function diskTables(disks: readonly DiskUsageView[]): Table[] {
  // A narrow table drops the columns that have only dashes.
  const part = (bytes: number | null): string => (bytes === 0 ? '-' : size(bytes));
  return [
    [
      [
        path('DISK'),
        ...diskPartTitles.map(([key, title]) => ({ ...number(title), canDrop: key === 'usedBytes' })),
      ],
      disks.map((disk) => [
        `${disk.server}:${disk.mountPoint}`,
        ...diskPartTitles.map(([key]) => part(disk[key])),
      ]),
    ],
    [
      [{ title: 'LEFTOVER' }, number('SIZE'), { title: 'FROM', isText: true }],
      disks.flatMap(({ server, leftovers }) =>
        leftovers.map((left) => [`${server}:${left.path}`, size(left.bytes), describeOrigin(left.volume)]),
      ),
    ],
  ];
}
