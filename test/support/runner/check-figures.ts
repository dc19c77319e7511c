// Compares quickly measured figures with the baseline at the end of all tests. They only warn, because a busy machine is slow, not wrong.
import { execFile } from 'node:child_process';
import { join } from 'node:path';

/** Returns one line for each figure that is worse than the baseline, and for each bench that could not run. Shows the progress. */
export function checkFigures(signal: AbortSignal): Promise<string[]> {
  const program = join(import.meta.dirname, '../../bench/main.ts');
  return new Promise((resolve) => {
    const benches = execFile(process.execPath, [program, '--check'], { signal }, (error, stdout) => {
      const lines = stdout.split('\n').filter((line) => line !== '');
      if (error !== null && lines.length === 0) lines.push('the benches ended without a result');
      resolve(lines.map((line) => `warning: ${line}`));
    });
    benches.stderr?.pipe(process.stderr);
  });
}
