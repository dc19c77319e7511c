// Clears the remains of killed runs. A lab is a leftover if its owner process is gone; other labs are never touched.

import { clearLab } from './clear-lab.ts';
import { listLabs, readRecord } from './lab-record.ts';
import { isAlive } from './process-identity.ts';

/** Clears all leftovers and returns their names. The caller must hold the labs' lock, because a lab that is starting has no record yet. */
export function clearLeftovers(): string[] {
  const leftovers = listLabs().filter(isLeftover);
  leftovers.forEach(clearLab);
  return leftovers;
}

/** A lab without a record was killed before it created anything but its directory. */
function isLeftover(name: string): boolean {
  const record = readRecord(name);
  return record === null || !isAlive(record.owner);
}
