// The answers to the tasks that work on a mounted volume. It has no files, and its root stands for all directories.
import { MortarError } from '../../../shared/lib/errors.ts';
import { makeDirectories, removeWhole } from './machine.ts';
import { directoriesOf } from './quota.ts';
import type { TaskAnswers } from './task-answer.ts';
import { extendLayout } from './tasks.ts';
import type { World } from './world.ts';

export const mountTasks = {
  'sample-entries': () => 0,
  'read-root-share': () => 0.5,
  'list-directories': () => [],
  'copy-root-attributes': () => {},
  'mark-root': () => {},
  'renew-commit-hash': () => {},
  'fix-layouts'({ volume }, { world, daemon }) {
    const config = daemon.volumes.get(volume);
    if (config?.status !== 'started') throw new MortarError('command-failed', `${volume} cannot be mounted`);
    extendLayout(world, config);
  },
  'try-volume': () => ({ directories: 1, files: 0, badDirectories: [], badFiles: [], refusals: [] }),
  'make-share': (share, { world }) => changeShare(world, share, makeDirectories),
  'delete-share': (share, { world }) => changeShare(world, share, removeWhole),
  'override-limit': () => null,
  'compare-files': () => ({ files: 0, differing: [], gfids: [], problem: null }),
} satisfies TaskAnswers;

function changeShare(
  world: World,
  { volume, share }: { volume: string; share: string },
  change: typeof removeWhole,
): null {
  for (const daemon of world.daemons.values())
    for (const at of directoriesOf(daemon, volume, `/shares/${share}`)) change(daemon.machine, at);
  return null;
}
