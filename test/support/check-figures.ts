// Compares quickly measured figures with the guide at the end of all tests. They only warn, because a busy machine is slow, not wrong.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { missingForLab } from '../lab/requirements.ts';

/** Returns one line for each figure that is worse than in the guide. */
export function checkFigures(signal: AbortSignal): Promise<string[]> {
  const program = join(import.meta.dirname, '../bench/main.ts');
  // These count CPU time and memory, and take four minutes. The others need ten more, on a machine that does nothing else.
  const benches = ['activation', ...(missingForLab() === null ? ['footprint'] : [])];
  return new Promise((resolve) => {
    execFile(process.execPath, [program, '--check', ...benches], { signal }, (error, stdout, stderr) => {
      const isMeasured = error === null || error.code === 2;
      const lines = (isMeasured ? stdout : `not measured: ${stderr}`).trim().split('\n');
      resolve(lines.filter((line) => line !== '').map((line) => `warning: ${line}`));
    });
  });
}
