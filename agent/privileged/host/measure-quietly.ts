// Measures the space that directories take. That reads many inodes, so it runs at the lowest priority.
import { MortarError } from '../../../shared/lib/errors.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';

/** Hard links count each time, which spares `du` a table of all inodes. So the second names in .glusterfs are skipped. */
export async function bytesIn(paths: readonly string[], runCommand: RunCommand): Promise<number> {
  if (paths.length === 0) return 0;
  const { stdout } = await runCommand({
    file: 'chrt',
    args: ['--idle', '0', 'du', '-scxlD', '-B1', '--exclude=.glusterfs', '--', ...paths],
    timeoutMs: hourMs,
    maxOutputBytes: 8 * 1024 ** 2,
    ignoresStderr: true,
  });
  // It exits with 1 if a file disappears, so only the output counts.
  const total = /^(\d+)\ttotal$/m.exec(stdout);
  if (total === null) throw new MortarError('bad-output', 'du printed no result');
  return Number(total[1]);
}
