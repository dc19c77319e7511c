// Texts as editors and shells save them.
import { expect, test } from 'vitest';
import { decodeText } from '../../../shared/lib/decode-text.ts';

const text = 'name = "Büro"\nzone = "dc1"\n';
const swapped = (bytes: Buffer) => Buffer.from(bytes).swap16();
const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le');

test.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${text}`)],
  ['UTF-8 from Windows', Buffer.from(text.replaceAll('\n', '\r\n'))],
  ['UTF-8 from an old Mac', Buffer.from(text.replaceAll('\n', '\r'))],
  ['UTF-16, as PowerShell writes it', utf16],
  ['big-endian UTF-16', swapped(utf16)],
])('%s is read', (_, bytes) => {
  expect(decodeText(bytes)).toBe(text);
});

test.each([
  ['Latin-1', Buffer.from('a = 1\r\nname = "Büro"', 'latin1'), 2],
  ['a cut UTF-16', utf16.subarray(0, -1), 2],
  ['UTF-16 without a mark', utf16.subarray(2), 1],
  ['ASCII as UTF-16 without a mark', Buffer.from('a = 1', 'utf16le'), 1],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]), 1],
])('%s is refused with its line, and not guessed', (_, bytes, line) => {
  expect(() => decodeText(bytes)).toThrow(`line ${line} is not UTF-8`);
});

test('a replacement character that is written in the text stays, as in the name of a file', () => {
  expect(decodeText(Buffer.from('/B\ufffdro'))).toBe('/B\ufffdro');
});

test('an empty text is empty', () => {
  expect(decodeText(Buffer.alloc(0))).toBe('');
});
