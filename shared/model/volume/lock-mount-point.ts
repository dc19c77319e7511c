// The part of a printed mount command that makes the directory below the mount immutable. A client that loses its mount then gets errors,
// and does not write to its local disk.

/**
 * `place` is a word of the shell. A mounted directory and one with files are left alone. Succeeds even if chattr fails, as it does in
 * unprivileged containers.
 */
export function lockMountPoint(place: string): string {
  return `(mountpoint -q ${place} || find -H ${place} -maxdepth 0 -empty -exec chattr +i {}/ \\;)`;
}
