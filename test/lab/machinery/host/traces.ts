// Lists everything on the machine that belongs to a lab, so that tests can check that it exists and is removed later.
import { existsSync, readFileSync } from 'node:fs';
import { loopDevicesUnder } from '../servers/disks.ts';
import { findHelpers, findNspawns } from '../servers/running-servers.ts';
import { cgroupsOf } from './cgroups.ts';
import { type LabRecord, labDirectory, oneTo } from './lab-record.ts';
import { bridgesOf, linksOf, machineName } from './network.ts';

/** Returns the parts of the lab with this record: processes, mounts, loop devices, links, cgroups, directories. */
export function tracesOf(record: LabRecord): string[] {
  const directory = labDirectory(record.name);
  const servers = oneTo(record.servers);
  const links = [...bridgesOf(record.subnet), ...servers.flatMap((index) => linksOf(record.subnet, index))];
  const machines = servers.map((index) => machineName(record.subnet, index));
  const paths = [
    directory,
    ...machines.flatMap(cgroupsOf),
    ...machines.map((machine) => `/run/systemd/nspawn/propagate/${machine}`),
  ];
  return [
    ...findNspawns(directory).map(({ pid }) => `process ${pid}`),
    ...findHelpers(directory).map(({ pid }) => `helper process ${pid}`),
    ...mountsUnder(directory).map((path) => `mount ${path}`),
    ...loopDevicesUnder(directory).map(({ device }) => `loop device ${device}`),
    ...links.map((link) => `link ${link}`),
    ...paths.filter(existsSync).map((path) => `directory ${path}`),
  ];
}

function mountsUnder(directory: string): string[] {
  return readFileSync('/proc/self/mountinfo', 'utf8')
    .split('\n')
    .map((line) => line.split(' ')[4] ?? '')
    .filter((path) => path.startsWith(directory));
}
