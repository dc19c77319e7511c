// `mortar iostat [VOLUME]`: shows the load of the disks of bricks, and of the processes of bricks and mounts.
import {
  describeDevice,
  describeGaps,
  describeProcess,
  describeVolumes,
  diskFigures,
  type Figure,
  processFigures,
} from '../../../shared/model/report/load-words.ts';
import type { IostatView } from '../../api/views/iostat-view.ts';
import type { Query } from '../client.ts';
import { fold } from '../fold.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { type Column, renderTable } from '../table.ts';

export function addIostatCommand(program: MortarCommand): void {
  program
    .apiCommand('iostat [volume]', 'Show the load of disks, bricks and mounts')
    .option('--server <name>', 'Only this host')
    .watchAction(async (run, volume: string | undefined, { server }: Query) => {
      run.show(await run.client.get('/v1/iostat', { volume, server }), renderIostat);
    });
}

const name = (title: string): Column => ({ title, canShrink: true });
const volumes: Column = { title: 'VOLUMES', canDrop: true };
const columnOf = ([, title]: Figure<string>): Column => ({ title: title.toUpperCase(), align: 'right' });

function renderIostat(view: IostatView, width: number | null): string {
  const table = (columns: Column[], rows: string[][]): string[] =>
    rows.length === 0 ? [] : [renderTable(columns, rows, width)];
  const parts = [
    ...table(
      [name('SERVER'), name('DISK'), ...diskFigures.map(columnOf), volumes],
      view.disks.map((disk) => [
        disk.server,
        describeDevice(disk),
        ...cellsOf(disk, diskFigures),
        describeVolumes(disk),
      ]),
    ),
    ...table(
      [
        name('HOST'),
        name('PROCESS'),
        { title: 'PID', align: 'right' },
        ...processFigures.map(columnOf),
        volumes,
      ],
      view.processes.map((each) => [
        each.server,
        describeProcess(each),
        `${each.pid}`,
        ...cellsOf(each, processFigures),
        describeVolumes(each),
      ]),
    ),
    ...describeGaps(view).map((sentence) => `${fold(sentence, width)}\n`),
  ];
  return parts.length === 0 ? 'No bricks or mounts are measured yet.\n' : parts.join('\n');
}

function cellsOf<K extends string>(
  item: Record<NoInfer<K>, number | null>,
  figures: readonly Figure<K>[],
): string[] {
  return figures.map(([key, , format]) => {
    const value = item[key];
    return value === null ? '-' : format(value);
  });
}
