// `mortar iostat [VOLUME]`: shows the load of the disks of bricks, and of the processes of bricks and mounts.
import { describeGaps } from '../../../shared/model/report/load-words.ts';
import type { IostatView } from '../../api/views/iostat-view.ts';
import { diskLoadFields, processLoadFields } from '../../columns/load.ts';
import type { Query } from '../client.ts';
import { fold } from '../fold.ts';
import { renderList } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';

export function addIostatCommand(program: MortarCommand): void {
  program
    .apiCommand('iostat [volume]', 'Show the load of disks, bricks and mounts')
    .option('--server <name>', 'Only this host')
    .watchAction(async (run, volume: string | undefined, { server }: Query) => {
      run.show(await run.client.get('/v1/iostat', { volume, server }), renderIostat);
    });
}

function renderIostat(view: IostatView, width: number | null): string {
  const parts = [
    renderList({ fields: diskLoadFields, empty: '' }, view.disks, width),
    renderList({ fields: processLoadFields, empty: '' }, view.processes, width),
    ...describeGaps(view).map((sentence) => `${fold(sentence, width)}\n`),
  ];
  return parts.filter((part) => part !== '').join('\n') || 'No bricks or mounts are measured yet.\n';
}
