// Measures the free space of the state directory's disk, and how long a durable write takes. It runs in the background, so a disk that
// hangs does not block anything else.
import { rm, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describeError } from '../../shared/lib/errors.ts';
import type { OwnDisk } from '../core/cluster/own-condition.ts';

/** One block. */
const content = Buffer.alloc(4096);

export async function probeDisk(directory: string): Promise<OwnDisk> {
  const file = join(directory, 'disk-probe');
  const beganAt = performance.now();
  const failure = await writeFile(file, content, { mode: 0o600, flush: true }).then(
    () => null,
    describeError,
  );
  const tookMs = performance.now() - beganAt;
  const leftover = await rm(file, { force: true }).then(() => null, describeError);
  const { bavail, bsize } = await statfs(directory);
  return { freeBytes: bavail * bsize, tookMs, problem: failure ?? leftover };
}
