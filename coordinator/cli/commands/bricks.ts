// `mortar bricks`: lists all bricks with their location and state.
import type { BrickView } from '../../api/views/brick-view.ts';
import type { Query } from '../client.ts';
import { freeField, type List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { ordinal } from '../wording.ts';

export function addBricksCommand(program: MortarCommand): void {
  program
    .listCommand('bricks', 'List bricks')
    .option('--volume <name>', 'Only this volume')
    .option('--server <name>', 'Only this server')
    .watchAction((run, { volume, server }: Query) =>
      run.showAll('/v1/bricks', brickList, { volume, server }),
    );
}

const nameOf = ({ host, path }: BrickView): string => `${host}:${path}`;

export const brickList: List<BrickView> = {
  fields: [
    { title: 'VOLUME', names: 'volume', value: ({ volume }) => volume },
    {
      title: 'SUBVOLUME',
      kind: 'count',
      value: ({ subvolume }) => subvolume + 1,
      text: ({ subvolume }) => ordinal(subvolume),
    },
    {
      title: 'BRICK',
      names: 'item',
      canShrink: true,
      value: nameOf,
      text: (brick) => `${nameOf(brick)}${brick.isArbiter ? ' (arbiter)' : ''}`,
    },
    { title: 'STATE', words: ['up', 'down', 'unknown', 'stale', 'tampered'], value: stateOf },
    {
      title: 'PORT',
      kind: 'count',
      canDrop: true,
      value: ({ port }) => port,
      text: ({ port }) => String(port ?? '-'),
    },
    { title: 'SIZE', kind: 'bytes', canDrop: true, value: ({ sizeBytes }) => sizeBytes },
    freeField,
    { title: 'PENDING HEALS', key: 'heals', kind: 'count', value: ({ pendingHeals }) => pendingHeals },
    // Heals that are at least a minute old. Newer ones may be files that are just being written.
    {
      title: 'PENDING > 1 MIN',
      key: 'heals-1-min',
      kind: 'count',
      canDrop: true,
      value: ({ pendingHeals, lingeringHeals }) => (pendingHeals === 0 ? 0 : lingeringHeals),
    },
  ],
  name: nameOf,
  needsVolumes: true,
  empty: 'No bricks.\n',
};

function stateOf({ isUp, isCutOff, isFresh, walk }: BrickView): string {
  const state = isUp === null ? 'unknown' : isUp ? 'up' : 'down';
  const notes = [
    isFresh ? [] : ['stale'],
    isCutOff ? ['unreachable'] : [],
    walk?.tampered.length ? ['tampered'] : [],
  ].flat();
  return notes.length === 0 ? state : `${state} (${notes.join(', ')})`;
}
