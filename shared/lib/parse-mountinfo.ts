// Parses /proc/PID/mountinfo (proc_pid_mountinfo(5)), PURE. The kernel escapes space, tab, newline and backslash in paths as \040, \011,
// \012 and \134. The number of optional fields varies; a single "-" ends them.
import { MortarError } from './errors.ts';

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

function parseLine(line: string, lineNumber: number): Mount {
  const fields = line.split(' ');
  const separator = fields.indexOf('-', 6);
  const [id, parentId, deviceNumber, root, mountPoint, options] = fields;
  const [type, source, superOptions] = separator === -1 ? [] : fields.slice(separator + 1);
  if (
    !isNumber(id) ||
    !isNumber(parentId) ||
    !/^\d+:\d+$/.test(deviceNumber ?? '') ||
    !mountPoint?.startsWith('/') ||
    root === undefined ||
    deviceNumber === undefined ||
    options === undefined ||
    type === undefined ||
    source === undefined ||
    superOptions === undefined
  ) {
    throw new MortarError(
      'bad-output',
      `line ${lineNumber} of mountinfo is not a mount: ${line.slice(0, 200)}`,
    );
  }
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

function isNumber(field: string | undefined): field is string {
  return field !== undefined && /^\d+$/.test(field);
}

function unescapeOctal(field: string): string {
  if (!field.includes('\\')) return field;
  return field.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));
}
