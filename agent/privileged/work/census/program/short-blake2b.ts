// BLAKE2b with a digest of eight bytes (RFC 7693). PURE. Node only has that of 64 bytes, and this is not its beginning.

const start = BigUint64Array.of(
  ...[0x6a09e667f3bcc908n, 0xbb67ae8584caa73bn, 0x3c6ef372fe94f82bn, 0xa54ff53a5f1d36f1n],
  ...[0x510e527fade682d1n, 0x9b05688c2b3e6c1fn, 0x1f83d9abfb41bd6bn, 0x5be0cd19137e2179n],
);
/** No key, no tree, eight bytes. */
const parameters = 0x01010008n;
/** For each round, the order of the words of a block. */
const schedule = Uint8Array.from(
  `0123456789abcdef ea489fd61c02b753 b8c052fdae367194 7931dcbe265a40f8 905724afe1bc683d 2c6a0b834d75fe19
   c51fed4a0763928b db7ec13950f4862a 6fe9b308c2d714a5 a2847615fb9e3cd0 0123456789abcdef ea489fd61c02b753`.match(
    /\w/g,
  ) ?? [],
  (digit) => Number.parseInt(digit, 16),
);

const [state, work, words] = [new BigUint64Array(8), new BigUint64Array(16), new BigUint64Array(16)];
const block = new Uint8Array(words.buffer);

/** Of the joined `parts`, which have a letter for each byte. */
export function shortBlake2b(parts: Iterable<string>): string {
  state.set(start);
  state[0] = word(state, 0) ^ parameters;
  let length = 0;
  for (const part of parts) {
    for (let at = 0; at < part.length; at += 1, length += 1) {
      if (length > 0 && length % block.length === 0) compress(length, false);
      block[length % block.length] = part.charCodeAt(at);
    }
  }
  block.fill(0, length === 0 ? 0 : ((length - 1) % block.length) + 1);
  compress(length, true);
  return Buffer.from(state.buffer).toString('hex', 0, 8);
}

function compress(length: number, isLast: boolean): void {
  work.set(state);
  work.set(start, 8);
  work[12] = word(work, 12) ^ BigInt(length);
  if (isLast) work[14] = ~word(work, 14);
  for (let at = 0; at < schedule.length; at += 2) {
    // Four columns, then four diagonals.
    const [a, shift] = [(at >> 1) & 3, (at >> 3) & 1];
    const [b, c, d] = [4 + ((a + shift) & 3), 8 + ((a + 2 * shift) & 3), 12 + ((a + 3 * shift) & 3)];
    work[a] = word(work, a) + word(work, b) + word(words, schedule[at] ?? 0);
    work[d] = ((word(work, d) ^ word(work, a)) >> 32n) | ((word(work, d) ^ word(work, a)) << 32n);
    work[c] = word(work, c) + word(work, d);
    work[b] = ((word(work, b) ^ word(work, c)) >> 24n) | ((word(work, b) ^ word(work, c)) << 40n);
    work[a] = word(work, a) + word(work, b) + word(words, schedule[at + 1] ?? 0);
    work[d] = ((word(work, d) ^ word(work, a)) >> 16n) | ((word(work, d) ^ word(work, a)) << 48n);
    work[c] = word(work, c) + word(work, d);
    work[b] = ((word(work, b) ^ word(work, c)) >> 63n) | ((word(work, b) ^ word(work, c)) << 1n);
  }
  for (let at = 0; at < 8; at += 1) state[at] = word(state, at) ^ word(work, at) ^ word(work, at + 8);
}

function word(array: BigUint64Array, at: number): bigint {
  return array[at] ?? 0n;
}
