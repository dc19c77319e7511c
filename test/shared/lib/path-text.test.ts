// Any bytes have one readable text, from which they can be restored.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { pathBytes, pathText } from '../../../shared/lib/path-text.ts';

test.each([
  [Buffer.from(`2026/Zoë's "日本" 🎬.mkv`), `2026/Zoë's "日本" 🎬.mkv`],
  [Buffer.from('a\nb\\012'), 'a\\012b\\134012'],
  [Buffer.from(' a  b /c '), '\\040a \\040b\\040/c\\040'],
  [Buffer.from('\ufeff\u202e'), '\\357\\273\\277\\342\\200\\256'],
  [Buffer.from('caf\xe9 \xc0\xaf \xed\xa0\x80', 'latin1'), 'caf\\351 \\300\\257 \\355\\240\\200'],
])('name %# is readable', (bytes, text) => {
  expect(pathText(bytes)).toBe(text);
});

test('no byte is lost, and no text has a control character', async () => {
  const texts = fc.string({ unit: 'binary' }).map((text) => new TextEncoder().encode(text));
  await fc.assert(
    fc.property(fc.oneof(fc.uint8Array({ maxLength: 255, size: 'max' }), texts), (bytes) => {
      expect(pathBytes(pathText(bytes))).toEqual(bytes);
      expect(pathText(bytes)).not.toMatch(/[\p{Cc}\p{Cs}]/u);
    }),
  );
});
