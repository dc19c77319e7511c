// Counts the actions of a privileged process that change something, and kills it at one of them. A running command continues after the
// process is gone, as glusterd does, so it has a third crash point.
import type { RunTask } from '../../../agent/privileged/brick/run-task.ts';
import type { Filesystem, OpenFile } from '../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';

export type Side = 'before' | 'during' | 'after';

export interface CrashPoint {
  /** The index of the action, from 0. */
  deed: number;
  side: Side;
}

export interface DeedGate {
  readonly filesystem: Filesystem;
  readonly runCommand: RunCommand;
  /** Counts each task as an action, except `describe`. */
  gateTasks(runTask: RunTask): RunTask;
  /** Descriptions of the actions that have started. */
  readonly deeds: readonly string[];
}

/** Wraps `filesystem` and `runCommand` for one process, which `end` kills at `point`. */
export function createDeedGate(
  filesystem: Filesystem,
  runCommand: RunCommand,
  point: CrashPoint | null,
  end: () => void,
): DeedGate {
  const deeds: string[] = [];
  const never = new Promise<never>(() => undefined);

  async function deed<T>(words: string, act: () => Promise<T>): Promise<T> {
    deeds.push(words);
    const side = point?.deed === deeds.length - 1 ? point.side : null;
    if (side === 'before') {
      end();
      return never;
    }
    const answer = act();
    if (side === 'during') {
      // A task fails if its machine loses the power, and the dead process does not hear of it.
      answer.catch(() => {});
      end();
      return never;
    }
    try {
      return await answer;
    } finally {
      if (side === 'after') end();
    }
  }

  const gateFile = (path: string, file: OpenFile): OpenFile => ({
    ...file,
    writeFile: (text) => deed(`write ${path}`, () => file.writeFile(text)),
    appendFile: (text) => deed(`append to ${path}`, () => file.appendFile(text)),
    chmod: (mode) => deed(`change the mode of ${path}`, () => file.chmod(mode)),
    sync: () => deed(`sync ${path}`, () => file.sync()),
    datasync: () => deed(`sync ${path}`, () => file.datasync()),
  });

  return {
    deeds,
    filesystem: {
      ...filesystem,
      async open(path, flags, mode) {
        const open = () => filesystem.open(path, flags, mode);
        return gateFile(path, flags === 'r' ? await open() : await deed(`open ${path}`, open));
      },
      mkdir: (path, options) => deed(`make ${path}`, () => filesystem.mkdir(path, options)),
      rename: (from, to) => deed(`rename to ${to}`, () => filesystem.rename(from, to)),
      rmdir: (path) => deed(`remove ${path}`, () => filesystem.rmdir(path)),
      rm: (path, options) => deed(`remove ${path}`, () => filesystem.rm(path, options)),
    },
    gateTasks: (runTask) => (task, input, limits) => {
      const run = () => runTask(task, input, limits);
      return task === 'describe' ? run() : deed(`run the task ${task}`, run);
    },
    runCommand(command) {
      const words = [command.file, ...command.args].join(' ');
      return looks.test(words) ? runCommand(command) : deed(`run ${words}`, () => runCommand(command));
    },
  };
}

/** Commands that only read. An unlisted one counts as an action, which only costs some more runs. */
const looks =
  / get-state | --version$| volume info | status$|nft .*list |find |getfattr |wipefs --no-act |blkid |blockdev |dumpe2fs |xfs_growfs -n /;
