// Checks the fragments of a dispersed file against each other without bringing them together. PURE.
//
// Fragment i holds the values of polynomials over GF(256) at i + 1. Each 512 bytes are eight planes of 64 bytes, one for each bit of
// the values. A digest that is linear in each plane keeps this relation, so the digests of good fragments are fragments themselves.

const planes = 8;
const wordsPerPlane = 16;
const chunkBytes = 512;
/** x^8 + x^4 + x^3 + x^2 + 1, as in GlusterFS. */
const modulus = 0x11d;

export interface Digester {
  /** All but the last part must be multiples of 512 bytes, and begin at a multiple of 4 in their buffer. */
  update(bytes: Uint8Array): unknown;
  digest(encoding: 'hex'): string;
}

export function createFragmentDigester(): Digester {
  const sums = new Int32Array(planes);
  return {
    update(bytes) {
      // Only a damaged fragment ends within a chunk.
      const whole = bytes.length % chunkBytes === 0 ? bytes : padded(bytes);
      addChunks(sums, new Int32Array(whole.buffer, whole.byteOffset, whole.length / 4));
    },
    digest: () => Array.from(sums, (sum) => (sum >>> 0).toString(16).padStart(8, '0')).join(''),
  };
}

function padded(bytes: Uint8Array): Uint8Array {
  const whole = new Uint8Array(Math.ceil(bytes.length / chunkBytes) * chunkBytes);
  whole.set(bytes);
  return whole;
}

/** The shifts are those of xorshift32: linear and reversible, so one changed word always shows. */
function addChunks(sums: Int32Array, words: Int32Array): void {
  for (let at = 0, plane = 0; at < words.length; plane = (plane + 1) % planes) {
    let sum = sums[plane] as number;
    for (const end = at + wordsPerPlane; at < end; at += 1) {
      sum ^= words[at] as number;
      sum ^= sum << 13;
      sum ^= sum >>> 17;
      sum ^= sum << 5;
    }
    sums[plane] = sum;
  }
}

/** Whether the digests at `positions` belong to one content. Any `dataCount` of them do. */
export function fitTogether(
  digests: readonly string[],
  positions: readonly number[],
  dataCount: number,
): boolean {
  const base = positions.slice(0, dataCount);
  return positions.slice(dataCount).every((other) => {
    const rest = sumsOf(digests[other] ?? '');
    for (const known of base) addMultiple(rest, sumsOf(digests[known] ?? ''), weightOf(known, base, other));
    return rest.every((sum) => sum === 0);
  });
}

/** The bytes of a file, from the same whole chunks of as many fragments as it has data bricks. They are the coefficients of the polynomials. */
export function decode(fragments: readonly Uint8Array[], positions: readonly number[]): Uint8Array {
  const [count, chunkWords] = [positions.length, planes * wordsPerPlane];
  const result = new Int32Array((count * (fragments[0]?.length ?? 0)) / 4);
  for (const [at, fragment] of fragments.entries()) {
    const words = new Int32Array(fragment.buffer, fragment.byteOffset, fragment.length / 4);
    for (const [chunk, factor] of basisOf(positions[at] as number, positions).entries())
      for (let from = 0; from < planes; from += 1)
        for (let to = 0, bits = times(factor, 1 << from); to < planes; to += 1) {
          if (((bits >> to) & 1) === 0) continue;
          for (let start = 0; start < words.length; start += chunkWords)
            for (let word = 0; word < wordsPerPlane; word += 1) {
              const target = start * count + chunk * chunkWords + to * wordsPerPlane + word;
              result[target] =
                (result[target] as number) ^ (words[start + from * wordsPerPlane + word] as number);
            }
        }
  }
  return new Uint8Array(result.buffer);
}

/** The coefficients of Lagrange's polynomial for the fragment `known`, beginning with the highest. */
function basisOf(known: number, base: readonly number[]): number[] {
  return base.reduce(
    (product, other) => {
      if (other === known) return product;
      const inverse = powers[(255 - logOf((known + 1) ^ (other + 1))) % 255] as number;
      return [...product, 0].map((value, at) =>
        times(inverse, value ^ times(product[at - 1] ?? 0, other + 1)),
      );
    },
    [1],
  );
}

function times(a: number, b: number): number {
  return a && b && (powers[(logOf(a) + logOf(b)) % 255] as number);
}

function sumsOf(digest: string): number[] {
  return Array.from({ length: planes }, (_, at) => Number.parseInt(digest.slice(at * 8, at * 8 + 8), 16) | 0);
}

/** Lagrange's factor of the fragment `known` in the fragment `wanted`. */
function weightOf(known: number, base: readonly number[], wanted: number): number {
  let exponent = 0;
  for (const other of base)
    if (other !== known)
      exponent += 255 + logOf((wanted + 1) ^ (other + 1)) - logOf((known + 1) ^ (other + 1));
  return exponent;
}

/** Adds `sums` times x^exponent. */
function addMultiple(target: number[], sums: readonly number[], exponent: number): void {
  for (let from = 0; from < planes; from += 1) {
    const bits = powers[(exponent + from) % 255] as number;
    for (let to = 0; to < planes; to += 1)
      if ((bits >> to) & 1) target[to] = (target[to] as number) ^ (sums[from] as number);
  }
}

const powers = [1];
for (let power = 2; power !== 1; power = power < 128 ? power << 1 : (power << 1) ^ modulus)
  powers.push(power);

function logOf(value: number): number {
  return powers.indexOf(value);
}
