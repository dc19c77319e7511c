// The answers to the tasks that search or empty a brick.
import { MortarError } from '../../../shared/lib/errors.ts';
import { removeData, syncDisk } from './disk.ts';
import { directoryAt, type Machine, mountOf } from './machine.ts';
import type { TaskAnswers } from './task-answer.ts';

export const brickTasks = {
  'half-moved': () => [],
  /** Old copies of moved files are not simulated, so the search ends at the first file. */
  'find-left'({ brick }, { daemon }) {
    const [unmoved = null] = brickAt(daemon.machine, brick).data.keys();
    return { unmoved, doubtful: [] };
  },
  'purge-brick'({ brick }, { daemon: { machine } }) {
    const directory = brickAt(machine, brick);
    const { disk } = mountOf(machine, brick);
    for (const name of [...directory.data.keys()]) removeData(disk, directory, name);
    directory.entries.clear();
    directory.xattrs.clear();
    syncDisk(disk);
    return null;
  },
} satisfies TaskAnswers;

function brickAt(machine: Machine, path: string) {
  const directory = directoryAt(machine, path)?.node;
  if (directory === undefined) throw new MortarError('command-failed', `cannot open ${path}`);
  return directory;
}
