// Measures the free space of the state directory's disk, and how long a durable write takes. It runs in the background, so a disk that
// hangs does not block anything else.
import { open, rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { describeError } from '../../shared/lib/errors.ts';
import type { OwnDisk } from '../core/cluster/own-condition.ts';

/** One block. */
const content = Buffer.alloc(4096);

export async function probeDisk(directory: string): Promise<OwnDisk> {
  const file = join(directory, 'disk-probe');
  const beganAt = performance.now();
  let problem: string | null = null;
  try {
    const handle = await open(file, 'w', 0o600);
    try {
      await handle.write(content);
      await handle.sync();
    } finally {
      await handle.close();
    }
  } catch (error) {
    problem = describeError(error);
  }
  const tookMs = performance.now() - beganAt;
  await rm(file, { force: true }).catch((error: unknown) => {
    problem ??= describeError(error);
  });
  const { bavail, bsize } = await statfs(directory);
  return { freeBytes: bavail * bsize, tookMs, problem };
}
