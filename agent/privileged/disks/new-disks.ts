// Tells whether a disk that a provider has just created is still unused. An encrypted one reads as random data, and so would data that
// an operator encrypts on it. So its start is compared with what it was when the disk first appeared.
import { hash } from 'node:crypto';
import { join } from 'node:path';
import { minuteMs } from '../../../shared/lib/time.ts';
import { readTextOrNull, writeFileDurably } from '../../../shared/runtime/files.ts';
import type { HostEdges } from '../host/host-edges.ts';
import type { DeclaredDisk, DiskEdges } from './disk-edges.ts';

/** Filesystems, partition tables and LVM all write here. */
const comparedBytes = 4 * 1024 ** 2;
/** An agent that was stopped when the disk appeared cannot know what was written since. */
const firstLookMs = 15 * minuteMs;

/** Returns `edges` with `isUnwritten`. */
export function withNewDisks<E extends DiskEdges & Pick<HostEdges, 'stateDirectory' | 'clock'>>(edges: E): E {
  const { filesystem, devices, stateDirectory, clock } = edges;
  async function isUnwritten(declared: DeclaredDisk, path: string): Promise<boolean> {
    if (declared.newSince === undefined) return false;
    const identity = hash('sha1', JSON.stringify([declared.mountPoint, declared.serial, declared.device]));
    const file = join(stateDirectory, `new-disk-${identity}`);
    const start = await devices.read(path, 0, comparedBytes);
    if (start.length < comparedBytes) return false;
    const now = hash('sha256', start);
    const first = await readTextOrNull(filesystem, file, 1024);
    if (first !== null) return now === first;
    if (Math.abs(clock.now() - declared.newSince) > firstLookMs) return false;
    await writeFileDurably(filesystem, file, now, { mode: 0o600 });
    return true;
  }
  return { ...edges, isUnwritten };
}
