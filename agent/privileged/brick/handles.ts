// A brick has a handle for each gfid: a hard link to a file, or a symbolic link to a name in the handle of the parent directory. PURE.
// A gfid is a UUID or its 32 hexadecimal digits.

export const rootGfid = '1'.padStart(32, '0');

/** The directory of the handles, relative to its brick, and those in it for each first byte of a gfid. */
export const handleStore = '.glusterfs';
export const prefixDirectories = Array.from(
  { length: 256 },
  (_, byte) => `${handleStore}/${byte.toString(16).padStart(2, '0')}`,
);

/** Whether `name` is that of a directory between the store and its handles. */
export function isPrefix(name: string): boolean {
  return /^[0-9a-f]{2}$/.test(name);
}

/** The path of a handle, relative to its brick. */
export function gfidLink(gfid: string): string {
  return `${handleStore}/${gfid.slice(0, 2)}/${gfid.slice(2, 4)}/${asUuid(gfid)}`;
}

/** Whether `path`, which a walk or a lookup by gfid has found, is a handle. */
export function isLinkPath(path: string): boolean {
  return path.startsWith(`${handleStore}/`);
}

export function handleOf(brick: string, gfid: string): string {
  return `${brick}/${gfidLink(gfid)}`;
}

export function isUuid(text: string): boolean {
  return /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text);
}

export function asUuid(gfid: string): string {
  return gfid.replace(/^(\w{8})(\w{4})(\w{4})(\w{4})/, '$1-$2-$3-$4-');
}

export function asDigits(gfid: string): string {
  return gfid.replaceAll('-', '');
}

/** The inode number that a mount shows: the second half of the gfid. */
export function inodeInMount(gfid: string): bigint {
  return BigInt(`0x${asDigits(gfid).slice(16)}`);
}

export interface RecordedPlace {
  /** A UUID. */
  readonly parent: string;
  /** With one letter for each byte. */
  readonly name: string;
}

/** Reads `UUID/NAME`, as which GlusterFS records the name of a file or directory. Null for any other text. */
export function recordedPlaceIn(letters: string): RecordedPlace | null {
  const [, parent, name] =
    /^([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\/(?!\.\.?$)([^/\0]+)$/.exec(letters) ?? [];
  return parent === undefined || name === undefined ? null : { parent, name };
}
