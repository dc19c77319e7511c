// Finds out what a device contains: its signatures by wipefs (filesystems, partition tables, swap, LVM, mdraid, ZFS, LUKS and similar), the
// ID of its GPT by blkid, and without signatures, whether it is readable and not encrypted. Nothing is written. A failed read is an error,
// never an empty result.

import { MortarError } from '../../../shared/lib/errors.ts';
import { jsonIn } from '../../../shared/lib/json-in.ts';
import type { CommandResult, RunCommand } from '../../../shared/runtime/run-command.ts';
import type { Devices } from './devices.ts';
import type { BlockDevice } from './find-block-device.ts';

export interface Signature {
  /** The name used by libblkid: xfs, gpt, LVM2_member, swap, … */
  type: string;
  uuid: string | null;
  label: string | null;
}

/** A healthy disk responds in ms; one that must spin up takes some seconds. */
const limits = { timeoutMs: 10_000, maxOutputBytes: 64 * 1024 };

/** Returns all signatures on the device at `path`; none means that it is blank. Throws MortarError if they cannot be read. */
export async function readSignatures(path: string, runCommand: RunCommand): Promise<Signature[]> {
  const args = ['--no-act', '--json', '--output', 'TYPE,UUID,LABEL', path];
  const result = await runCommand({ file: '/usr/sbin/wipefs', args, ...limits });
  if (result.isTimedOut || result.code !== 0 || result.stderr.trim() !== '') throw unreadable(path, result);
  return parseSignatures(result.stdout);
}

/** Returns the GUID of the disk's GPT; null if it has none. Throws MortarError as readSignatures does. */
export async function readTableId(path: string, runCommand: RunCommand): Promise<string | null> {
  const args = ['--probe', '--output', 'export', '--match-tag', 'PTUUID', path];
  const result = await runCommand({ file: '/usr/sbin/blkid', args, ...limits });
  // Exit code 2: nothing was found.
  if (result.isTimedOut || (result.code !== 0 && result.code !== 2)) throw unreadable(path, result);
  return /^PTUUID=(\S+)$/m.exec(result.stdout)?.[1] ?? null;
}

/** Returns `ext4 “data” (UUID …)` for each signature, at most five, which suffice to identify the disk. */
export function describeSignatures(signatures: readonly Signature[]): string {
  const words = signatures.map(({ type, uuid, label }) => {
    const name = label === null ? '' : ` “${label}”`;
    return `${type}${name}${uuid === null ? '' : ` (UUID ${uuid})`}`;
  });
  // A GPT has two copies, one at each end of the disk.
  return [...new Set(words)].slice(0, 5).join(', ');
}

function parseSignatures(text: string): Signature[] {
  const list = (jsonIn(text) as { signatures?: unknown } | null | undefined)?.signatures;
  if (!Array.isArray(list))
    throw new MortarError('bad-output', 'the output of wipefs has no list of signatures');
  return list.map((entry: Record<string, unknown> | null) => ({
    type: textOf(entry?.type) ?? 'something unknown',
    uuid: textOf(entry?.uuid),
    label: textOf(entry?.label),
  }));
}

/** Labels are untrusted data from the disk; only plain text is shown. */
function textOf(value: unknown): string | null {
  if (typeof value !== 'string' || value === '') return null;
  return value.replaceAll(/[^\x20-\x7e]/g, '?').slice(0, 64);
}

function unreadable(path: string, { isTimedOut, stderr }: CommandResult): MortarError {
  const why = isTimedOut ? `no response within ${limits.timeoutMs / 1000}s` : stderr.trim().slice(0, 500);
  return new MortarError('command-failed', `cannot read the signatures on ${path}: ${why}`);
}

const pieceBytes = 1024 ** 2;
/** wipefs looks for signatures in these pieces from the start, where the last one is that of VMFS at 2 MiB, and in the piece at the end. */
const firstPieces = [0, 1, 2, 3];
const sectorBytes = 512;
/** Random data has each byte value twice per sector, and 17 times in one of 10⁸ sectors. A wiped boot sector has far more zeros. */
const mostOfOneValue = 16;

/**
 * Returns why a disk without signatures is not blank, as a part of a sentence; null if it is. Encrypted data without a header has none. Throws
 * MortarError if it cannot be read: wipefs also finds none on a failed disk, or on the passive path to a storage system.
 */
export async function whyNotUnsigned(device: BlockDevice, devices: Devices): Promise<string | null> {
  const { path } = device;
  await expectReadable(device, devices);
  return isRandom(await readWhole(path, 0, sectorBytes, devices))
    ? `it begins with random data, as encrypted disks do; if its data is no longer needed: dd if=/dev/zero of=${path} bs=1M count=1`
    : null;
}

/** Throws MortarError unless all places of signatures can be read. */
export async function expectReadable({ path, sizeBytes }: BlockDevice, devices: Devices): Promise<void> {
  const places = [...firstPieces.map((piece) => piece * pieceBytes), Math.max(0, sizeBytes - pieceBytes)];
  for (const from of places.filter((each) => each < sizeBytes)) {
    await readWhole(path, from, Math.min(pieceBytes, sizeBytes - from), devices);
  }
}

async function readWhole(path: string, from: number, length: number, devices: Devices): Promise<Buffer> {
  let cause: unknown;
  try {
    const bytes = await devices.read(path, from, length);
    if (bytes.length === length) return bytes;
  } catch (error) {
    cause = error;
  }
  throw new MortarError('internal', `cannot read ${path}`, { cause });
}

function isRandom(sector: Buffer): boolean {
  const counts = new Uint16Array(256);
  for (const byte of sector) counts[byte] = (counts[byte] ?? 0) + 1;
  return Math.max(...counts) <= mostOfOneValue;
}
