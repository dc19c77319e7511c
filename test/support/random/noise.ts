// Text without repetitions, which compression cannot shorten.
import { createHash } from 'node:crypto';

/** Returns `chars` letters and digits, the same ones for each call. */
export function noise(chars: number): string {
  return createHash('shake256', { outputLength: Math.ceil(chars / 2) })
    .digest('hex')
    .slice(0, chars);
}
