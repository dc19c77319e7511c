// A brick has a handle for each gfid: a hard link to a file, or a symbolic link to a name in the handle of the parent directory.

export const rootGfid = '1'.padStart(32, '0');

/** `gfid` has 32 hexadecimal digits. */
export function handleOf(brick: string, gfid: string): string {
  return `${brick}/.glusterfs/${gfid.slice(0, 2)}/${gfid.slice(2, 4)}/${asUuid(gfid)}`;
}

export function asUuid(gfid: string): string {
  return gfid.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

export function asDigits(uuid: string): string {
  return uuid.replaceAll('-', '');
}
