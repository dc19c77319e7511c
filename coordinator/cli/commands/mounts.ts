// `mortar mounts`: lists the mounts of volumes with their host and state.
import { mountAnswers, mountStates } from '../../../shared/model/report/mount-words.ts';
import type { MountView } from '../../api/views/mount-view.ts';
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

const stateWords = [...new Set([...mountAnswers, ...mountStates, 'unmounted', 'stale'])];

export const mountList: List<MountView> = {
  fields: [
    { title: 'HOST', names: 'server', canShrink: true, value: ({ machine }) => machine },
    { title: 'MOUNT POINT', names: 'item', canShrink: true, value: ({ at }) => at },
    { title: 'VOLUME', names: 'volume', value: ({ volume }) => volume ?? '?' },
    { title: 'STATE', words: stateWords, value: stateOf },
    { title: 'MANAGED', words: ['yes', 'no'], value: ({ state }) => (state === null ? 'no' : 'yes') },
    { title: 'REASON', isText: true, value: ({ reason }) => reason },
  ],
  name: ({ machine, at }) => `${machine}:${at}`,
  sort: 'host,mount-point',
  empty: 'No mounts.\n',
};

function stateOf({ state, answer, isFresh }: MountView): string {
  const words = state === 'leaving' ? state : (answer ?? state ?? 'unmounted');
  return isFresh ? words : `${words} (stale)`;
}
