// Reads the content of a replica or fragment: whole, or the wanted blocks.
import { createHash, hash } from 'node:crypto';
import { readSync } from 'node:fs';
import type { Entry } from '../../../brick/entry.ts';
import { createFragmentDigester, type Digester } from '../../../brick/parity.ts';
import { withContent } from '../../../brick/read-entry.ts';
import type { Look, Wanted } from './judge-name.ts';

export interface Reading {
  readonly isFragment: boolean;
  /** Is told how many bytes were read, and may sleep. */
  pace(bytes: number): void;
}

const chunk = Buffer.allocUnsafeSlow(256 * 1024);

/** Null if the file was replaced meanwhile. */
export function readWhole(entry: Entry, reading: Reading): string | null {
  const { size } = entry.status;
  return withContent(entry, (file) => {
    // A digester costs as much as some KiB.
    if (size <= chunk.length && !reading.isFragment) {
      reading.pace(size);
      return hash('sha256', chunk.subarray(0, readSync(file, chunk, 0, size, 0)));
    }
    const whole = digesterFor(reading);
    readRange(file, 0, size, [whole], reading);
    return whole.digest('hex');
  });
}

export function readBlocks(entry: Entry, wanted: Wanted, reading: Reading): Pick<Look, 'whole' | 'blocks'> {
  const { blockBytes, blocks, reads } = wanted;
  const { size } = entry.status;
  const whole = reads === 0 && size <= blocks.length * blockBytes ? [digesterFor(reading)] : [];
  const digests = withContent(entry, (file) =>
    blocks.map((block) => {
      const part = digesterFor(reading);
      readRange(
        file,
        block * blockBytes,
        Math.min(size, (block + 1) * blockBytes),
        [part, ...whole],
        reading,
      );
      return part.digest('hex').slice(0, reading.isFragment ? undefined : 24);
    }),
  );
  return digests === null ? {} : { blocks: digests, ...(whole[0] && { whole: whole[0].digest('hex') }) };
}

function digesterFor({ isFragment }: Reading): Digester {
  return isFragment ? createFragmentDigester() : createHash('sha256');
}

function readRange(file: number, start: number, end: number, into: Digester[], { pace }: Reading): void {
  for (let at = start, length = 1; at < end && length > 0; at += length) {
    length = readSync(file, chunk, 0, Math.min(chunk.length, end - at), at);
    for (const digester of into) digester.update(chunk.subarray(0, length));
    pace(length);
  }
}
