// Decodes the bytes of a text that people wrote, PURE: UTF-8, or UTF-16 with a byte-order mark.
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { MortarError } from './errors.ts';

/** Returns the text in `bytes` without a mark, and with \n as its line ends. Throws MortarError('bad-input') for other encodings. */
export function decodeText(bytes: Uint8Array): string {
  const decode = (fatal: boolean): string =>
    new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal }).decode(bytes).replace(/\r\n?/g, '\n');
  try {
    const text = decode(true);
    if (!text.includes('\0')) return text;
  } catch {
    // The error below has the line.
  }
  const line = decode(false)
    .split(/[\0\ufffd]/, 1)
    .join()
    .split('\n').length;
  throw new MortarError(
    'bad-input',
    `line ${line} is not UTF-8, but in another encoding such as Windows-1252; save the text as UTF-8`,
  );
}
