// All processes that a test run has started end with it, however it ends.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { identifyProcess, isAlive } from '../../lab/machinery/host/process-identity.ts';
import { waitFor } from '../../lab/machinery/wait.ts';

/** Starts a program that ignores signals in its own session, and prints its PID. */
const run = `
import { spawn } from 'node:child_process';
import { endWithRun } from '${join(import.meta.dirname, 'end-with-run.ts')}';
const end = endWithRun(100);
const child = spawn('sh', ['-c', 'trap "" TERM HUP INT; echo ready; while :; do sleep 1; done'], { detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
child.stdout.once('data', () => console.log(child.pid));
process.on('SIGUSR2', async () => { await end(); process.exit(); });
`;

describe.skipIf(process.platform !== 'linux')('a program that a run has started', () => {
  test.each(['SIGKILL', 'SIGTERM', 'SIGUSR2'] as const)(
    'is gone after the run was ended by %s',
    async (signal) => {
      const runner = spawn(process.execPath, ['--input-type=module-typescript', '--eval', run], {
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      const [said] = await once(runner.stdout, 'data');
      const started = identifyProcess(Number(said));
      expect(started).not.toBeNull();
      runner.kill(signal);
      await waitFor('the program to end', 60_000, () => started !== null && !isAlive(started));
    },
  );
});
