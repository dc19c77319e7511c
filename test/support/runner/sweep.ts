// sweep.ts NAME=value PATIENCE: waits until its standard input closes, then ends every process with NAME=value in its environment. It sends
// SIGTERM, and SIGKILL to those that are still running after PATIENCE ms.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { withFileLock } from '../../lab/machinery/host/file-lock.ts';
import { labRoot, labsLock } from '../../lab/machinery/host/lab-record.ts';
import { clearLeftovers } from '../../lab/machinery/host/leftovers.ts';
import { findProcesses, killProcess } from '../../lab/machinery/host/process-identity.ts';
import { waitFor } from '../../lab/machinery/wait.ts';

/** A process may start another one just before it is killed. */
const killLimitMs = 10_000;

const [mark, patienceMs] = process.argv.slice(2);
const find = () => findProcesses('environ', (word) => word === mark);

process.stdin.resume();
await once(process.stdin, 'end');
if (process.platform === 'linux') {
  for (const { pid } of find()) terminate(pid);
  await waitFor('processes to end by themselves', Number(patienceMs), () => find().length === 0).catch(
    () => {},
  );
  await waitFor('processes to end', killLimitMs, () => {
    const stubborn = find();
    stubborn.forEach(killProcess);
    return stubborn.length === 0;
  });
  // Removes the servers of a lab whose owner was killed.
  if (process.getuid?.() === 0 && existsSync(labRoot())) await withFileLock(labsLock(), clearLeftovers);
}

function terminate(pid: number): void {
  try {
    process.kill(pid, 'SIGTERM');
  } catch {
    // It has just ended.
  }
}
