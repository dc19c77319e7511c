// Runs the programs of LVM for the steps that change logical volumes.
import { MortarError } from '../../../shared/lib/errors.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';

const directory = '/usr/sbin';
/** LVM waits for other LVM commands, and zeroes the first sectors. */
const limits = { timeoutMs: 100_000, maxOutputBytes: 64 * 1024 };

/** LVM only accepts whole sectors, and rounds up to whole extents. */
export function lvmSize(bytes: number): string {
  return `${Math.ceil(bytes / 1024 ** 2)}m`;
}

/** Returns the fields of the logical volume that `selection` names, with sizes in bytes; none if there is no such volume in its group. */
export async function readLogicalVolume(
  fields: string,
  selection: readonly string[],
  runCommand: RunCommand,
): Promise<string[]> {
  const args = ['--noheadings', '--nosuffix', '--units=b', `--options=${fields}`, ...selection];
  const { code, stdout, stderr } = await runCommand({ file: `${directory}/lvs`, args, ...limits });
  if (code !== 0)
    throw new MortarError('command-failed', `lvs ${selection.at(-1)}: ${stderr.trim().slice(0, 500)}`);
  return stdout.match(/\S+/g) ?? [];
}

export async function changeLogicalVolume(
  program: 'lvcreate' | 'lvextend' | 'lvremove',
  args: readonly string[],
  runCommand: RunCommand,
): Promise<{ kind: 'applied' | 'failed' | 'unknown'; message: string }> {
  const result = await runCommand({ file: `${directory}/${program}`, args, ...limits });
  if (result.isTimedOut) return { kind: 'unknown', message: `${program} did not end within 100s` };
  if (result.code === 0) return { kind: 'applied', message: result.stdout.trim().slice(0, 1000) };
  const words = result.stderr.trim() || `it ended with ${result.code}`;
  return { kind: 'failed', message: `${program} ${args.join(' ')}: ${words.slice(0, 1000)}` };
}
