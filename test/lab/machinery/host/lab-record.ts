// The location of a lab on disk and its record. The record is written before any part of the lab is created, and removed after all parts
// are gone, so the remains of a killed run can always be cleared.
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { Layout } from '../layout.ts';
import type { ProcessIdentity } from './process-identity.ts';

export const distributions = ['bookworm', 'trixie'] as const;
export type Distribution = (typeof distributions)[number];

/** A directory of this machine that appears inside a server at the path `server`. */
export type Bind = { host: string; server: string; readOnly: boolean };

export type LabRecord = {
  name: string;
  distribution: Distribution;
  image: string;
  /** The number in the lab's addresses and in the names of its bridges. */
  subnet: number;
  layout: Layout;
  servers: number;
  /** The first so many servers have a kernel of their own. */
  virtualMachines: number;
  disks: number;
  diskSizeBytes: number;
  rootSizeBytes: number;
  binds: readonly Bind[];
  owner: ProcessIdentity;
};

/** The directory of all labs. Not in /tmp, which is often small and in memory. */
export function labRoot(): string {
  return process.env.MORTAR_LAB_ROOT ?? '/var/tmp/mortar-lab';
}

export function labDirectory(name: string): string {
  return join(labRoot(), 'labs', name);
}

/** The lock held while a lab starts and while leftovers are cleared. It protects labs that have no record yet. */
export function labsLock(): string {
  return join(labRoot(), 'labs.lock');
}

export function serverDirectory(lab: string, index: number): string {
  return join(labDirectory(lab), serverName(index));
}

export function serverName(index: number): string {
  return `gluster${index}`;
}

export function isVirtualMachine(record: LabRecord, index: number): boolean {
  return index <= record.virtualMachines;
}

/** Returns 1 to `count`. Servers and disks are counted from 1, as in their names. */
export function oneTo(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

/** Returns the names of all labs that have a directory, running or not. */
export function listLabs(): string[] {
  mkdirSync(join(labRoot(), 'labs'), { recursive: true });
  return readdirSync(join(labRoot(), 'labs')).sort();
}

/** Returns the record of a lab; null if there is no lab with that name, or it was killed before it wrote its record. */
export function readRecord(name: string): LabRecord | null {
  try {
    return JSON.parse(readFileSync(join(labDirectory(name), 'lab.json'), 'utf8')) as LabRecord;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw new MortarError(
      'bad-input',
      `${labDirectory(name)}/lab.json cannot be read; remove that directory`,
      {
        cause,
      },
    );
  }
}

/** Writes the record atomically. */
export function writeRecord(record: LabRecord): void {
  const directory = labDirectory(record.name);
  mkdirSync(directory, { recursive: true, mode: 0o755 });
  writeFileSync(join(directory, 'lab.json.new'), `${JSON.stringify(record, null, 2)}\n`);
  renameSync(join(directory, 'lab.json.new'), join(directory, 'lab.json'));
}
