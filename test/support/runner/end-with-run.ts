// Ends all processes started by a test run when the run ends for any reason. They inherit a marker in their environment. A separate process
// (sweep.ts) notices the end of the run when the pipe between them closes.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

const variable = 'MORTAR_TEST_RUN';

/** A test that owns a lab needs some seconds to remove it. */
const patienceMs = 20_000;

/**
 * Marks all processes that this process starts from now on. Call the returned function at the end of the run; it resolves when they are
 * gone.
 */
export function endWithRun(patience = patienceMs): () => Promise<void> {
  const value = `${process.pid}-${Date.now()}`;
  const program = join(import.meta.dirname, 'sweep.ts');
  const sweeper = spawn(process.execPath, [program, `${variable}=${value}`, `${patience}`], {
    stdio: ['pipe', 'ignore', 'inherit'],
    // A separate session, so that a signal to the run's process group does not reach it.
    detached: true,
  });
  const ended = once(sweeper, 'exit');
  process.env[variable] = value;
  return async () => {
    sweeper.stdin.end();
    await ended;
  };
}
