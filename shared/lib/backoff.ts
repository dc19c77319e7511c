// The pause before a repeated attempt, PURE.

/** Returns `firstMs`, doubled once for each of the `repeats` so far, but at most `longestMs`. */
export function backoffMs(repeats: number, firstMs: number, longestMs = Infinity): number {
  return Math.min(longestMs, firstMs * 2 ** Math.max(0, repeats));
}
