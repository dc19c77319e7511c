// `mortar slots`: lists the slots for bricks, and why some are unusable.
import type { Command } from 'commander';
import type { SlotView } from '../../api/views/slot-view.ts';
import { listCommand } from '../api-command.ts';
import type { List } from '../list/list.ts';
import type { Terminal } from '../terminal.ts';
import { watchable } from '../watch.ts';

export function addSlotsCommand(program: Command, terminal: Terminal): void {
  const summary = 'List slots: places for bricks on the servers';
  const command = listCommand(program, 'slots', summary).option('--server <name>', 'Only this server');
  watchable(command, terminal, async (run, { server }: { server?: string }) => {
    await run.showList({ items: await run.client.list<SlotView>('/v1/slots', { server }) }, slotList);
  });
}

export const slotList: List<SlotView> = {
  fields: [
    { title: 'SERVER', names: 'server', canShrink: true, value: ({ server }) => server },
    { title: 'SLOT', names: 'item', canShrink: true, value: ({ path }) => path },
    { title: 'SIZE', kind: 'bytes', value: ({ sizeBytes }) => sizeBytes },
    {
      title: 'FREE',
      kind: 'bytes',
      value: ({ freeBytes }) => freeBytes,
      whole: ({ sizeBytes }) => sizeBytes,
    },
    {
      title: 'BRICKS',
      names: 'volume',
      canShrink: true,
      value: ({ bricks }) => [...new Set(bricks.map((brick) => brick.volume))].join(', ') || null,
    },
    { title: 'TAGS', names: 'item', canShrink: true, value: ({ tags }) => tags.join(', ') || null },
    { title: 'STATE', words: ['ok', 'stale'], isText: true, value: stateOf },
  ],
  name: ({ server, path }) => `${server}:${path}`,
  sort: 'server,slot',
  empty: 'No slots. To add one, declare it under [[slots]] in /etc/mortar/agent.toml on its server.\n',
};

function stateOf({ problem, isFresh, disk }: SlotView): string {
  if (problem !== null) return problem.sentence;
  if (!isFresh) return 'stale';
  return disk?.state === 'blank' ? `blank disk ${disk.device}, to be formatted for its first brick` : 'ok';
}
