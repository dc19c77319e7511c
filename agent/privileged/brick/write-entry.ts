// Writes the owner, mode, attributes and times of an entry.
import { chmodSync, chownSync, utimesSync } from 'node:fs';
import { systemCodeOf } from '../../../shared/lib/errors.ts';
import type { Attributes } from './entry.ts';
import { pinnedPath, removeAttribute, setAttribute, statusAt } from './system-calls.ts';

export interface Permissions {
  readonly uid: number;
  readonly gid: number;
  readonly mode: number;
}

export interface Metadata extends Permissions {
  readonly attributes: Attributes;
}

/** `file` is a descriptor. Of the attributes `present`, it removes those that are not wanted. */
export function writeMetadata(
  file: number,
  { uid, gid, mode, attributes }: Metadata,
  present: Attributes = {},
): void {
  const status = statusAt(file, '');
  if (status.uid !== uid || status.gid !== gid) chownSync(pinnedPath(file), uid, gid);
  for (const name of Object.keys(present)) if (!(name in attributes)) removeAttribute(file, name);
  for (const [name, hex] of Object.entries(attributes))
    if (present[name] !== hex) setIfItFits(file, name, hex);
  // An ACL changes the mode.
  if ((statusAt(file, '').mode & 0o7777) !== mode) chmodSync(pinnedPath(file), mode);
}

/** A slot with less room for attributes is only used if an operator has allowed it. */
function setIfItFits(file: number, name: string, hex: string): void {
  try {
    setAttribute(file, name, hex);
  } catch (error) {
    if (!name.startsWith('user.') || !['ENOSPC', 'E2BIG'].includes(systemCodeOf(error) ?? '')) throw error;
  }
}

/** Without features.ctime, clients see the latest time of all bricks. */
export function setTimes(file: number, mtimeMs: number): void {
  utimesSync(pinnedPath(file), mtimeMs / 1_000, mtimeMs / 1_000);
}
