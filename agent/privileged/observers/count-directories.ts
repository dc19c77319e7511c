// Estimates the number of directories on a brick from the sample of count-held.ts. Each has a symbolic link with one name in the gfid store.
import { dayMs } from '../../../shared/lib/time.ts';
import { estimateFiles, heldSteps } from '../../../shared/model/report/brick.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';

/** Fewer entries take no time worth a count. */
const leastEntries = 1_000;
/** As in count-held.ts. */
const limits = { timeoutMs: 7 * dayMs, maxOutputBytes: 16 * 1024 ** 2 };

/** A brick is only counted again when its entries were. */
export function createDirectoryCounter(
  runCommand: RunCommand,
): (path: string, held: readonly number[]) => Promise<number | null> {
  const known = new WeakMap<readonly number[], number | null>();
  return async (path, held) => {
    if (estimateFiles(held) < leastEntries) return null;
    if (!known.has(held)) known.set(held, await count(path, heldSteps[held.length - 1] ?? 256, runCommand));
    return known.get(held) ?? null;
  };
}

async function count(path: string, prefixes: number, runCommand: RunCommand): Promise<number | null> {
  const starts = Array.from(
    { length: prefixes },
    (_, at) => `${path}/.glusterfs/${at.toString(16).padStart(2, '0')}`,
  );
  const tests = ['-maxdepth', '2', '-type', 'l', '-links', '1', '!', '-name', '00000000-*', '-printf', '.'];
  // A prefix without entries is missing, so the exit code says nothing.
  const result = await runCommand({ file: '/usr/bin/find', args: [...starts, ...tests], ...limits }).catch(
    () => null,
  );
  return result?.code == null ? null : (result.stdout.length * 256) / prefixes;
}
