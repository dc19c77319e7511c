// Decodes the bytes of a text that people wrote, PURE: editors and shells save UTF-8 and UTF-16, with and without a byte-order mark.
import { MortarError } from './errors.ts';

const marks = [
  { bytes: [0xff, 0xfe, 0, 0], encoding: 'UTF-32' },
  { bytes: [0xef, 0xbb, 0xbf], encoding: 'utf-8' },
  { bytes: [0xff, 0xfe], encoding: 'utf-16le' },
  { bytes: [0xfe, 0xff], encoding: 'utf-16be' },
] as const;

/**
 * Returns the text in `bytes` without a byte-order mark, and with \n as its line ends. Throws MortarError('bad-input') with the line if it is
 * in another encoding than UTF-8 or UTF-16, because its letters would be guesses.
 */
export function decodeText(bytes: Uint8Array): string {
  const mark = marks.find((each) => each.bytes.every((byte, index) => bytes[index] === byte));
  const encoding = mark?.encoding ?? guessEncoding(bytes);
  if (encoding === 'UTF-32') throw new MortarError('bad-input', 'the text is in UTF-32; save it as UTF-8');
  const text = decode(bytes, encoding);
  if (text === null) {
    const line = firstInvalidLine(bytes, encoding);
    const why =
      encoding === 'utf-8'
        ? 'is not UTF-8, but in another encoding such as Windows-1252'
        : 'is not valid UTF-16';
    throw new MortarError('bad-input', `line ${line} ${why}; save the text as UTF-8`);
  }
  return text.replace(/\r\n?/g, '\n');
}

/** In UTF-16 without a mark, every second byte of Latin letters is 0. */
function guessEncoding(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (bytes.length >= 4 && bytes[0] !== 0 && bytes[1] === 0 && bytes[3] === 0) return 'utf-16le';
  return bytes.length >= 4 && bytes[0] === 0 && bytes[1] !== 0 && bytes[2] === 0 ? 'utf-16be' : 'utf-8';
}

function decode(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    // The caller names the line.
    return null;
  }
}

function firstInvalidLine(bytes: Uint8Array, encoding: string): number {
  if (encoding !== 'utf-8') return 1;
  // Invalid bytes are replaced, so they are the first ones that differ.
  const again = new TextEncoder().encode(new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes));
  let line = 1;
  for (let at = 0; at < bytes.length && bytes[at] === again[at]; at += 1) if (bytes[at] === 10) line += 1;
  return line;
}
