// Reads sysfs and runs programs for the layers below a filesystem.
import { MortarError } from '../../../shared/lib/errors.ts';
import { onOneLine } from '../../../shared/runtime/run-command.ts';
import type { DiskEdges } from './disk-edges.ts';
import { textAt } from './find-block-device.ts';

export type StackEdges = Pick<DiskEdges, 'runCommand' | 'filesystem' | 'sysDirectory' | 'devices'>;

export const limits = { timeoutMs: 100_000, maxOutputBytes: 1024 ** 2 };

/** 0 if the file is missing. */
export async function sysNumber(path: string, edges: StackEdges): Promise<number> {
  return Number(await textAt(path, edges)) || 0;
}

/** Throws MortarError('command-failed') unless the program succeeds. */
export async function outputOf(
  file: string,
  args: readonly string[],
  { runCommand }: Pick<StackEdges, 'runCommand'>,
  input?: string,
): Promise<string> {
  const { code, stdout, stderr } = await runCommand({ file, args, ...limits, ...(input && { input }) });
  if (code === 0) return stdout;
  const words = onOneLine(stderr, 1000) || 'no response';
  throw new MortarError('command-failed', `${file} ${args.join(' ')}: ${words}`);
}
