// `mortar bricks`: lists all bricks with their location and state.
import type { BrickView } from '../../api/views/brick-view.ts';
import { brickFields, brickNameOf } from '../../columns/places.ts';
import type { Query } from '../client.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';

export function addBricksCommand(program: MortarCommand): void {
  program
    .listCommand('bricks', 'List bricks')
    .option('--volume <name>', 'Only this volume')
    .option('--server <name>', 'Only this server')
    .watchAction((run, { volume, server }: Query) =>
      run.showAll('/v1/bricks', brickList, { volume, server }),
    );
}

export const brickList: List<BrickView> = {
  fields: brickFields,
  name: brickNameOf,
  needsVolumes: true,
  empty: 'No bricks.\n',
};
