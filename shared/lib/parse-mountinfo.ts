// Parses /proc/PID/mountinfo (proc_pid_mountinfo(5)), PURE. The kernel escapes space, tab, newline and backslash in paths as \040, \011,
// \012 and \134. The number of optional fields varies; a single "-" ends them.

import { MortarError } from './errors.ts';
import { unescapeOctal } from './unescape-octal.ts';

export interface Mount {
  id: number;
  /** The ID of the mount below this one. For the topmost mount, the table has no entry with this ID. */
  parentId: number;
  /** "major:minor" of the filesystem, the same for all its mounts. */
  deviceNumber: string;
  /** The directory of the filesystem that is visible at the mount point: "/" except for bind mounts and subvolumes. */
  root: string;
  mountPoint: string;
  /** Options of this mount only. With `ro`, other mounts of the filesystem may still be writable. */
  options: readonly string[];
  type: string;
  source: string;
  /** Options of the filesystem. The kernel also sets `ro` here after an error. */
  superOptions: readonly string[];
}

/** Returns the mounts in `text` in the kernel's order. Throws MortarError('bad-output') for an invalid line. */
export function parseMountinfo(text: string): Mount[] {
  const mounts = text.split('\n').flatMap((line, index) => (line === '' ? [] : [parseLine(line, index + 1)]));
  if (mounts.length === 0) throw new MortarError('bad-output', 'mountinfo names no mount at all');
  return mounts;
}

const mountLine = /^(\d+) (\d+) (\d+:\d+) ([^ ]*) (\/[^ ]*) ([^ ]*) (?:[^ ]* )*?- ([^ ]*) ([^ ]*) ([^ ]*)/;

function parseLine(line: string, lineNumber: number): Mount {
  const fields = mountLine.exec(line);
  if (fields === null)
    throw new MortarError(
      'bad-output',
      `line ${lineNumber} of mountinfo is not a mount: ${line.slice(0, 200)}`,
    );
  const [, id, parentId, deviceNumber = '', root = '', mountPoint = '', options = ''] = fields;
  const [type = '', source = '', superOptions = ''] = fields.slice(7);
  return {
    id: Number(id),
    parentId: Number(parentId),
    deviceNumber,
    root: unescapeOctal(root),
    mountPoint: unescapeOctal(mountPoint),
    options: options.split(','),
    type: unescapeOctal(type),
    source: unescapeOctal(source),
    superOptions: superOptions.split(','),
  };
}
