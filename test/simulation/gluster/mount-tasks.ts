// The answers to the tasks that work on a mounted volume. It has no files, and its root stands for all directories.
import { holdPrefix, type Request } from '../../../agent/privileged/work/hold/files.ts';
import { present } from '../../../shared/lib/assert.ts';
import { makeDirectories, removeWhole, writeWhole } from './machine.ts';
import { directoriesOf } from './quota.ts';
import type { TaskAnswers } from './task-answer.ts';
import { extendLayout } from './tasks.ts';
import type { World } from './world.ts';

const armed = new WeakMap<object, { request: Omit<Request, 'id'>; fixesLayout: boolean }>();

export const mountTasks = {
  'arm-hold'({ request, wish }, { daemon }) {
    armed.set(daemon, { request, fixesLayout: wish.fixesLayout });
    return null;
  },
  /** No helper is simulated, so this fixes the layout at once, and leaves the files of a hold that has ended. */
  'end-hold'({ helper, isRefused }, { world, daemon }) {
    const { request, fixesLayout } = present(armed.get(daemon), 'an armed hold');
    const config = daemon.volumes.get(request.volume);
    const layoutBricks = request.staying.length + request.added.length;
    if (isRefused || !fixesLayout || config?.status !== 'started' || config.bricks.length !== layoutBricks)
      return;
    extendLayout(world, config);
    const id = `${layoutBricks}`;
    const job = { status: 'done', layoutBricks, message: 'fixed the layout of all directories' };
    const files = {
      part: { request: { ...request, id }, phase: 'ended', until: 0, job: null },
      lead: { id, phase: 'over', isUncertain: false, job },
      request: { ...request, id },
    };
    for (const [name, value] of Object.entries(files))
      writeWhole(
        daemon.machine,
        `${helper.storeDirectory}/${holdPrefix}${request.volumeId}.${name}`,
        JSON.stringify(value),
      );
  },
  'try-volume': () => ({ directories: 1, files: 0, badDirectories: [], badFiles: [], refusals: [] }),
  'make-share': (share, { world }) => changeShare(world, share, makeDirectories),
  'delete-share': (share, { world }) => changeShare(world, share, removeWhole),
  'waste-open': () => [],
  'waste-unseen': () => [],
  'list-locks': () => [],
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
