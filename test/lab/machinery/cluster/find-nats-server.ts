// Finds the coordinator's own nats-server among the processes of this machine, for tests that kill it.
import { readFileSync } from 'node:fs';
import { present } from '../../../../shared/lib/assert.ts';
import type { MortarLab } from '../../mortar.ts';

/** Returns the PID of the nats-server started by the lab's coordinator. Fails an assertion if there is none. */
export function findNatsServerProcess(mortar: MortarLab): number {
  const coordinator = present(mortar.coordinator().pid, 'the number of the coordinator’s process');
  const children = readFileSync(`/proc/${coordinator}/task/${coordinator}/children`, 'utf8').trim();
  const found = children
    .split(' ')
    .find((pid) => pid !== '' && readFileSync(`/proc/${pid}/comm`, 'utf8').startsWith('nats-server'));
  return Number(present(found, 'the coordinator’s nats-server'));
}
