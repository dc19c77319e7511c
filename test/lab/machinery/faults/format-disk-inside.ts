// Runs inside a server: formats its disk with the real verb, and kills itself after the action with the given number, to simulate a crash.
// Reads { step, declared, killAfter } as JSON from standard input, and prints the result of the step as JSON.
import { readFileSync } from 'node:fs';
import { systemDisks } from '../../../../agent/privileged/disks/disk-edges.ts';
import { readMounts } from '../../../../agent/privileged/host/read-mounts.ts';
import { runStep } from '../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../agent/privileged/orders/table.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';

const { step, declared, killAfter } = JSON.parse(readFileSync(0, 'utf8'));
let deeds = 0;

async function countDeed<T>(deed: Promise<T>): Promise<T> {
  const result = await deed;
  deeds += 1;
  if (deeds === killAfter) process.kill(process.pid, 'SIGKILL');
  return result;
}

const looks = ['/usr/sbin/wipefs', '/usr/sbin/blkid'];
const disks = {
  ...systemDisks,
  declared: () => declared,
  procDirectory: '/proc',
  readMounts: () => readMounts(systemFilesystem),
  runCommand: ((command) =>
    looks.includes(command.file) ? runCommand(command) : countDeed(runCommand(command))) as typeof runCommand,
  filesystem: {
    ...systemFilesystem,
    rename: (from: string, to: string) => countDeed(systemFilesystem.rename(from, to)),
  },
};
const result = await runStep(step, { disks } as unknown as VerbEdges);
process.stdout.write(JSON.stringify({ ...result, deeds }));
