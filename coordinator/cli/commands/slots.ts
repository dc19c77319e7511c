// `mortar slots`: lists the slots for bricks, and why some are unusable.
import type { SlotView } from '../../api/views/slot-view.ts';
import { slotFields } from '../../columns/places.ts';
import type { Query } from '../client.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';

export function addSlotsCommand(program: MortarCommand): void {
  program
    .listCommand('slots', 'List slots: places for bricks on the servers')
    .option('--server <name>', 'Only this server')
    .watchAction((run, { server }: Query) => run.showAll('/v1/slots', slotList, { server }));
}

export const slotList: List<SlotView> = {
  fields: slotFields,
  name: ({ server, path }) => `${server}:${path}`,
  sort: 'server,slot',
  empty:
    'No slots. To add one, declare it in cluster.toml or agent.toml, or find a blank disk: mortar disks\n',
};
