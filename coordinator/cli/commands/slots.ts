// `mortar slots`: lists the slots for bricks, and why some are unusable.
import type { SlotView } from '../../api/views/slot-view.ts';
import type { Query } from '../client.ts';
import { freeField, type List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';

export function addSlotsCommand(program: MortarCommand): void {
  program
    .listCommand('slots', 'List slots: places for bricks on the servers')
    .option('--server <name>', 'Only this server')
    .watchAction((run, { server }: Query) => run.showAll('/v1/slots', slotList, { server }));
}

export const slotList: List<SlotView> = {
  fields: [
    { title: 'SERVER', names: 'server', canShrink: true, value: ({ server }) => server },
    { title: 'SLOT', names: 'item', canShrink: true, value: ({ path }) => path },
    { title: 'SIZE', kind: 'bytes', value: ({ sizeBytes }) => sizeBytes },
    freeField,
    {
      title: 'BRICKS',
      names: 'volume',
      canShrink: true,
      value: ({ bricks }) => [...new Set(bricks.map((brick) => brick.volume))].join(', ') || null,
    },
    { title: 'TAGS', names: 'item', canShrink: true, value: ({ tags }) => tags.join(', ') || null },
    { title: 'STATE', words: ['ok', 'stale'], isText: true, value: stateOf },
    {
      title: 'DEVICE',
      names: 'item',
      canDrop: true,
      value: ({ device, disk }) => device ?? disk?.device ?? null,
    },
    {
      title: 'SERIAL',
      names: 'item',
      canDrop: true,
      value: ({ serials }) => serials.join(', ') || null,
    },
  ],
  name: ({ server, path }) => `${server}:${path}`,
  sort: 'server,slot',
  empty:
    'No slots. To add one, declare it in cluster.toml or agent.toml, or find a blank disk: mortar disks\n',
};

function stateOf({ problem, isFresh, disk }: SlotView): string {
  if (problem !== null) return problem.sentence;
  if (!isFresh) return 'stale';
  return disk?.state === 'blank' ? `blank disk ${disk.device}, to be formatted for its first brick` : 'ok';
}
