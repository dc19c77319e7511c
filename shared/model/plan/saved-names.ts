// The names that a restore gives to entries beside others, and how many copies a deletion can name. The command loads this without schemas.
import { pathBytes, pathText } from '../../lib/path-text.ts';

export const mostCopiesToDelete = 500;

const longestNameBytes = 255;

/** `path` with `suffix`, which is ASCII. A long name is shortened to make room for it. */
export function nameBeside(path: string, suffix: string): string {
  const start = path.lastIndexOf('/') + 1;
  const kept = pathBytes(path.slice(start)).subarray(0, longestNameBytes - suffix.length);
  return path.slice(0, start) + pathText(Uint8Array.from([...kept, ...pathBytes(suffix)]));
}
