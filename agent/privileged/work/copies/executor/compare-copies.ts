// Compares a repaired file with the copy that was kept. All content is read while the step has time, and then only samples. The outcome
// names each file that was not checked in full.
import { type FileHandle, open, readlink, stat } from 'node:fs/promises';
import { minuteMs } from '../../../../../shared/lib/time.ts';
import type { Clock } from '../../../../../shared/runtime/clock.ts';
import { isFragment, realSizeOf, userAttributes } from '../../../brick/attributes.ts';
import { type OpenEntry, placeOf } from '../../../brick/entries/open-entry.ts';
import { contentVersion } from '../../../brick/entries/save-copy.ts';
import type { Copy } from './copy.ts';
import { firstOf, leave } from './results.ts';

export interface Comparer {
  /** Throws unless `seen` has the type, owner, mode, ACLs, user attributes, size and content of `kept`, which is on a brick. `who` shows `seen`. */
  expectSame(kept: Copy, seen: Copy, who: string): Promise<void>;
  expectReadable(file: OpenEntry): Promise<void>;
  /** How much of the content these calls have checked. */
  describe(): string;
}

const chunkBytes = 1024 * 1024;
/** In this many places, including both ends, even when the time is up. */
const mostSamples = 32;
/** Half of the time of a step. */
const patienceMs = 5 * minuteMs;
const mostNamed = 5;

/** Its time begins now. */
export function createComparer(clock: Pick<Clock, 'elapsed'>): Comparer {
  const endsAt = clock.elapsed() + patienceMs;
  const sampled = new Set<string>();
  const written = new Set<string>();

  function* offsetsIn({ path }: OpenEntry, sizeBytes: number): Generator<number> {
    const count = Math.ceil(sizeBytes / chunkBytes);
    const samples = Math.min(count, mostSamples);
    for (let at = 0; at < samples; at += 1)
      yield Math.floor(((count - 1) * at) / Math.max(1, samples - 1)) * chunkBytes;
    for (let at = 0; count > samples && at < count; at += 1) {
      if (clock.elapsed() > endsAt) return void sampled.add(path);
      yield at * chunkBytes;
    }
  }

  async function expectReadable(entry: OpenEntry): Promise<void> {
    if (!entry.stats.isFile()) return;
    const sizeBytes = Number(entry.stats.size);
    await withOpen(entry, async (file) => {
      for (const at of offsetsIn(entry, sizeBytes))
        if ((await readChunk(file, at)).length < Math.min(chunkBytes, sizeBytes - at))
          leave('it ends before its size');
    });
  }

  async function findDifference(kept: Copy, seen: Copy): Promise<string | null> {
    const sizeBytes = realSizeOf(kept);
    if (sizeBytes !== realSizeOf(seen)) return `${realSizeOf(seen)} B instead of ${sizeBytes} B`;
    // A fragment cannot be compared, and other bricks have the other shards.
    const heldBytes = isFragment(kept) ? 0 : Math.min(sizeBytes, Number(kept.stats.size));
    if ((await findOtherChunk(kept, seen, offsetsIn(seen, heldBytes), heldBytes)) !== null)
      return 'other content';
    if (heldBytes < sizeBytes) await expectReadable(seen);
    return null;
  }

  return {
    expectReadable,
    async expectSame(kept, seen, who) {
      const [a, b] = [kept.stats, seen.stats];
      if (a.mode !== b.mode || a.uid !== b.uid || a.gid !== b.gid)
        leave(`${who} shows another type, owner or mode`);
      if (attributesOfUsers(kept) !== attributesOfUsers(seen)) leave(`${who} shows other ACLs or attributes`);
      if (
        a.isSymbolicLink() &&
        (await readlink(placeOf(kept), 'hex')) !== (await readlink(placeOf(seen), 'hex'))
      )
        leave(`${who} shows another target; delete the link through a mount, and create it again`);
      const difference = a.isFile() ? await findDifference(kept, seen) : null;
      if (difference === null) return;
      // A client may be writing to both.
      if (contentVersion(await stat(kept.pinned, { bigint: true })) === contentVersion(a))
        leave(`${who} shows ${difference}`);
      written.add(seen.path);
    },
    describe() {
      const gaps = [
        ...(sampled.size > 0
          ? [`there was only time for ${mostSamples} samples of 1 MiB of ${firstOf([...sampled], mostNamed)}`]
          : []),
        ...(written.size > 0
          ? [`clients were writing ${firstOf([...written], mostNamed)}, whose content is unchecked`]
          : []),
      ];
      return gaps.join('; ') || 'their whole content was read';
    },
  };
}

/** The first of `offsets` at which the two files differ before `endBytes`; null if there is none. */
export function findOtherChunk(
  a: OpenEntry,
  b: OpenEntry,
  offsets: Iterable<number>,
  endBytes: number,
): Promise<number | null> {
  return withOpen(a, (first) =>
    withOpen(b, async (second) => {
      for (const at of offsets) {
        const length = Math.min(chunkBytes, endBytes - at);
        if (!(await readChunk(first, at, length)).equals(await readChunk(second, at, length))) return at;
      }
      return null;
    }),
  );
}

/** The ACLs and user attributes, as a text that is equal if they are. */
function attributesOfUsers({ attributes }: Pick<Copy, 'attributes'>): string {
  return JSON.stringify(
    Object.entries(attributes)
      .filter(([name]) => userAttributes.test(name))
      .sort(),
  );
}

/** Owner, mode, ACLs and user attributes, as a text that is equal if they are. */
export function metadataOf(copy: Copy): string {
  return `${copy.stats.uid} ${copy.stats.gid} ${copy.stats.mode} ${attributesOfUsers(copy)}`;
}

/** Each chunk of a file with this size. */
export function offsetsOf(sizeBytes: number): number[] {
  return Array.from({ length: Math.ceil(sizeBytes / chunkBytes) }, (_, at) => at * chunkBytes);
}

export async function withOpen<T>({ pinned }: OpenEntry, use: (file: FileHandle) => Promise<T>): Promise<T> {
  const file = await open(pinned);
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}

export async function readChunk(file: FileHandle, position: number, length = chunkBytes): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, position);
  return buffer.subarray(0, bytesRead);
}
