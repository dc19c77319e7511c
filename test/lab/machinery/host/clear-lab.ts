// Removes a lab in any state, synchronously. It is used by stop, by an exiting process, and by the next run after a killed one. The parts
// of a lab are found through the kernel (command lines, backing files) and through the names in its record. The record is removed last, so
// an interrupted removal can be repeated.
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { detachDisksUnder } from '../servers/disks.ts';
import { killHelpers, killServers } from '../servers/running-servers.ts';
import { removeCgroups } from './cgroups.ts';
import { labDirectory, oneTo, readRecord } from './lab-record.ts';
import { hasForeignBridge, machineName, removeBridges, removeLinks } from './network.ts';

/** Directories in which nspawn creates an entry per machine that remains if nspawn is killed. */
const nspawnDirectories = ['/run/systemd/nspawn/propagate', '/run/systemd/nspawn/unix-export'];

/** Removes the lab's processes, network, disks and directory. The caller must check that this is allowed. */
export function clearLab(name: string): void {
  const directory = labDirectory(name);
  const record = readRecord(name);
  // Helpers first, because they could start a server again.
  killHelpers(directory);
  killServers(directory);
  if (record !== null && !hasForeignBridge(record)) {
    for (const index of oneTo(record.servers)) clearMachine(record.subnet, index);
    removeBridges(record.subnet);
  }
  detachDisksUnder(directory);
  for (const entry of existsSync(directory) ? readdirSync(directory) : []) {
    if (entry !== 'lab.json') rmSync(join(directory, entry), { recursive: true, force: true });
  }
  rmSync(directory, { recursive: true, force: true });
}

/** Removes what an ended server leaves outside of its directory, so that it or another server can boot in its place. */
export function clearMachine(subnet: number, index: number): void {
  const machine = machineName(subnet, index);
  removeLinks(subnet, index);
  removeCgroups(machine);
  for (const directory of nspawnDirectories)
    rmSync(join(directory, machine), { recursive: true, force: true });
}
