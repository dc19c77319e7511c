// `mortar bricks`: lists all bricks with their location and state.
import type { Command } from 'commander';
import type { BrickView } from '../../api/views/brick-view.ts';
import { listCommand } from '../api-command.ts';
import type { List } from '../list/list.ts';
import type { Terminal } from '../terminal.ts';
import { watchable } from '../watch.ts';
import { ordinal } from '../wording.ts';

export function addBricksCommand(program: Command, terminal: Terminal): void {
  const command = listCommand(program, 'bricks', 'List bricks')
    .option('--volume <name>', 'Only this volume')
    .option('--server <name>', 'Only this server');
  watchable(command, terminal, async (run, { volume, server }: { volume?: string; server?: string }) => {
    await run.showList(
      { items: await run.client.list<BrickView>('/v1/bricks', { volume, server }) },
      brickList,
    );
  });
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
    {
      title: 'FREE',
      kind: 'bytes',
      value: ({ freeBytes }) => freeBytes,
      whole: ({ sizeBytes }) => sizeBytes,
    },
    { title: 'PENDING HEALS', key: 'heals', kind: 'count', value: ({ pendingHeals }) => pendingHeals },
    // Heals that are at least a minute old. Newer ones may be files that are just being written.
    {
      ...{ title: 'WAITING > 1 MIN', key: 'heals-1-min', kind: 'count', canDrop: true },
      value: ({ pendingHeals, lingeringHeals }) => (pendingHeals === 0 ? 0 : lingeringHeals),
    },
  ],
  name: nameOf,
  empty: 'No bricks.\n',
};

function stateOf({ isUp, isFresh, walk }: BrickView): string {
  const state = isUp === null ? 'unknown' : isUp ? 'up' : 'down';
  const notes = [isFresh ? [] : ['stale'], walk?.tampered.length ? ['tampered'] : []].flat();
  return notes.length === 0 ? state : `${state} (${notes.join(', ')})`;
}
