// The volume that `cluster.enable-shared-storage` creates. It holds the lock files and settings of other features of GlusterFS, on the root
// filesystems of the servers. Its free space is theirs, and it never needs more bricks.

export function isSharedStorage(volumeName: string | null): boolean {
  return volumeName === 'gluster_shared_storage';
}
