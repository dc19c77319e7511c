// `mortar mounts`: lists the mounts of volumes with their host and state.
import type { MountView } from '../../api/views/mount-view.ts';
import { mountFields } from '../../columns/places.ts';
import type { Query } from '../client.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';

export function addMountsCommand(program: MortarCommand): void {
  program
    .listCommand('mounts', 'List volume mounts and their state')
    .option('--volume <name>', 'Only this volume')
    .option('--server <name>', 'Only this host')
    .watchAction((run, { volume, server }: Query) =>
      run.showAll('/v1/mounts', mountList, { volume, server }),
    );
}

export const mountList: List<MountView> = {
  fields: mountFields,
  name: ({ machine, at }) => `${machine}:${at}`,
  sort: 'host,mount-point',
  empty: 'No mounts.\n',
};
