// An agent checks each Gluster mount from time to time, and each new one at once. For that moment, the mount is busy.

/** A shell command that unmounts, and tries again for 30 seconds. */
export const unmount = (mountPoint: string): string =>
  `timeout 30 sh -c 'until umount ${mountPoint}; do sleep 0.2; done'`;
