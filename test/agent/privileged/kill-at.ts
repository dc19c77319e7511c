// Runs a part of the configuration on real files, in a process that is killed around one of its deeds. From then on nothing that it begins
// happens.
import type { Filesystem, OpenFile } from '../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { type CrashPoint, createDeedGate } from '../../simulation/crash-points/deed-gate.ts';

interface Edges {
  filesystem: Filesystem;
  runCommand: RunCommand;
}

/** Returns whether the process was killed before `run` was done. */
export async function killAt(
  { filesystem, runCommand }: Edges,
  point: CrashPoint,
  run: (edges: Edges) => Promise<unknown>,
): Promise<boolean> {
  const killed = Promise.withResolvers<true>();
  const opened: OpenFile[] = [];
  let isDead = false;
  const alive = <T>(act: () => Promise<T>): Promise<T> => (isDead ? new Promise(() => undefined) : act());
  const mortal: Filesystem = {
    ...filesystem,
    async open(path, flags, mode) {
      const file = await alive(() => filesystem.open(path, flags, mode));
      opened.push(file);
      // Opened for a task that runs beside the killed deed.
      if (isDead) await file.close();
      return {
        read: (...words) => alive(() => file.read(...words)),
        writeFile: (text) => alive(() => file.writeFile(text)),
        appendFile: (text) => alive(() => file.appendFile(text)),
        chmod: (bits) => alive(() => file.chmod(bits)),
        sync: () => alive(() => file.sync()),
        datasync: () => alive(() => file.datasync()),
        close: () => alive(() => file.close()),
      };
    },
    lstat: (path) => alive(() => filesystem.lstat(path)),
    readdir: (path) => alive(() => filesystem.readdir(path)),
    opendir: (path) => alive(() => filesystem.opendir(path)),
    rename: (from, to) => alive(() => filesystem.rename(from, to)),
    rm: (path, options) => alive(() => filesystem.rm(path, options)),
  };
  const gate = createDeedGate(
    mortal,
    (command) => alive(() => runCommand(command)),
    point,
    () => {
      isDead = true;
      killed.resolve(true);
    },
  );
  const isKilled = await Promise.race([killed.promise, run(gate).then(() => false)]);
  await Promise.all(opened.map((file) => file.close().catch(() => undefined)));
  return isKilled;
}
