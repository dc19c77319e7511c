// Splits a stream of bytes into lines with a limited length, so that a client cannot exhaust the memory.

export interface LineReader {
  /** Returns the lines completed by `chunk`; null if a line exceeds the limit, after which no more is read. */
  push(chunk: Uint8Array): string[] | null;
}

/** Reads lines of UTF-8 with at most `maxBytes`, without the newline. */
export function createLineReader(maxBytes: number): LineReader {
  let parts: Uint8Array[] = [];
  /** The length of the current line so far. It stays above the limit once it has exceeded it. */
  let lineBytes = 0;
  return {
    push(chunk) {
      const lines: string[] = [];
      let rest = chunk;
      for (;;) {
        const end = rest.indexOf(0x0a);
        const piece = end < 0 ? rest : rest.subarray(0, end);
        lineBytes += piece.length;
        if (lineBytes > maxBytes) break;
        if (piece.length > 0) parts.push(piece);
        if (end < 0) return lines;
        lines.push(Buffer.concat(parts).toString('utf8'));
        parts = [];
        lineBytes = 0;
        rest = rest.subarray(end + 1);
      }
      parts = [];
      return null;
    },
  };
}
