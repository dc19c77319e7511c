// Frees the blocks that XFS has allocated beyond the end of growing files, which can double their size. Blocks that a program has reserved
// with fallocate stay.
import { isReadOnly } from '../../../../shared/lib/mount-table.ts';
import { onOneLine } from '../../../../shared/runtime/run-command.ts';
import { type Applied, refused, type Verb } from '../verb.ts';

/** XFS only visits the files that have such blocks. Other orders wait meanwhile. */
const limits = { timeoutMs: 20_000, maxOutputBytes: 64 * 1024 };

export const reclaimSpace: Verb<'reclaim-space'> = {
  isDone: () => Promise.resolve(false),

  async apply({ mountPoint }, { readMounts, runCommand }): Promise<Applied> {
    const mount = (await readMounts()).mountAt(mountPoint);
    if (mount?.type !== 'xfs' || isReadOnly(mount))
      return refused(`no writable XFS is mounted on ${mountPoint}`);
    const args = ['-c', 'prealloc -s', mountPoint];
    const { code, stderr, isTimedOut } = await runCommand({
      file: '/usr/sbin/xfs_spaceman',
      args,
      ...limits,
    });
    if (isTimedOut)
      return { kind: 'unknown', message: `xfs_spaceman did not end within ${limits.timeoutMs / 1_000}s` };
    // It also exits with 0 if the kernel refuses.
    if (code !== 0 || stderr !== '')
      return { kind: 'failed', message: onOneLine(stderr, 500) || 'xfs_spaceman failed' };
    return { kind: 'begun', message: `reclaimed the space that XFS had preallocated on ${mountPoint}` };
  },
};
