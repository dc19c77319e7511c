// The programs that must outlive the coordinator in a group. It has no right to control units, so it writes a script for each: mortar-etcd and
// mortar-nats run theirs for as long as it exists. They have the coordinator's user, which can therefore send them signals.
import { mkdir, readFile, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { MortarError, systemCodeOf } from '../../shared/lib/errors.ts';
import { sha256Hex } from '../../shared/lib/hash.ts';
import { shellWord } from '../../shared/lib/shell-word.ts';
import { delay } from '../../shared/runtime/delay.ts';
import { unlessMissing, writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { groupDirectory } from '../store/group.ts';
import { tlsFilesIn } from './own-member.ts';

export const groupPrograms = ['etcd', 'nats'] as const;
export type GroupProgram = (typeof groupPrograms)[number];

/** The units look for their scripts only below this directory. */
const watchedDirectory = '/var/lib/mortar-coordinator';
const endLimitMs = 10_000;
const lookEveryMs = 50;

/** The unit deletes `pid` when the program has ended. */
export function programFiles(stateDirectory: string, program: GroupProgram): { script: string; pid: string } {
  const stem = join(groupDirectory(stateDirectory), program);
  return { script: `${stem}.sh`, pid: `${stem}.pid` };
}

/** Throws MortarError('conflict') if the units on the host `name` would find no script. `ofUnit` is systemd's STATE_DIRECTORY. */
export function requireWatchedDirectory(
  stateDirectory: string,
  ofUnit: string | undefined,
  name: string,
): void {
  if (!ofUnit?.split(':').includes(watchedDirectory) || resolve(stateDirectory) === watchedDirectory) return;
  throw new MortarError(
    'conflict',
    `several coordinators need the default state_directory: on ${name}, stop mortar-coordinator, move or mount ${stateDirectory} to ${watchedDirectory}, and remove the key from coordinator.toml`,
  );
}

/** Has `command` run from now on, and restarts the program if it ran with another one or with other keys. Does not wait for its start. */
export async function runGroupProgram(
  stateDirectory: string,
  program: GroupProgram,
  command: readonly string[],
): Promise<void> {
  const { script, pid } = programFiles(stateDirectory, program);
  // Neither program reloads what it trusts. Only a removal adds to the first authority.
  const trusted = (await unlessMissing(readFile(tlsFilesIn(stateDirectory).ca, 'utf8'))) ?? '';
  const text = [
    '# Written by mortar-coordinator; changes are lost.',
    ...(trusted.lastIndexOf('-----BEGIN') > 0 ? [`# Trusts ${sha256Hex(trusted)}`] : []),
    `echo $$ >${shellWord(pid)}`,
    `exec ${command.map((word) => shellWord(word)).join(' \\\n  ')}\n`,
  ].join('\n');
  const before = await unlessMissing(readFile(script, 'utf8'));
  if (before === text) return;
  await mkdir(groupDirectory(stateDirectory), { recursive: true, mode: 0o700 });
  await writeFileDurably(systemFilesystem, script, text, { mode: 0o600 });
  if (before !== null) await signalGroupProgram(stateDirectory, program, 'SIGTERM');
}

/** Returns whether the program was running. */
export async function signalGroupProgram(
  stateDirectory: string,
  program: GroupProgram,
  signal: NodeJS.Signals,
): Promise<boolean> {
  const pid = Number(await unlessMissing(readFile(programFiles(stateDirectory, program).pid, 'utf8')));
  // The file may be empty, or from before a power cut.
  if (!(pid > 1) || pid === process.pid) return false;
  try {
    return process.kill(pid, signal);
  } catch (error) {
    if (systemCodeOf(error) === 'ESRCH' || systemCodeOf(error) === 'EPERM') return false;
    throw error;
  }
}

/** Ends both for good, and waits until their ports are free. They are killed, because etcd would wait for peers that it no longer has. */
export async function endGroupPrograms(stateDirectory: string): Promise<void> {
  for (const program of groupPrograms) {
    await rm(programFiles(stateDirectory, program).script, { force: true });
    const endsAt = performance.now() + endLimitMs;
    while ((await signalGroupProgram(stateDirectory, program, 'SIGKILL')) && performance.now() < endsAt)
      await delay(lookEveryMs);
  }
}
