// The block in a table of hosts: what is written, what is refused, and that nothing else ever changes, byte for byte.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  isAsDeclared,
  joinHosts,
  renderBlock,
  splitHosts,
} from '../../../../agent/privileged/configuration/hosts-block.ts';
import type { HostsEntry } from '../../../../shared/model/configuration/bundle.ts';
import { entries, two } from './make-bundle.ts';

function place(text: string, hosts: readonly HostsEntry[]): string {
  const table = splitHosts(text);
  if (table.kind === 'refused') throw new Error(table.sentence);
  return joinHosts(table, hosts);
}

const begin = '# BEGIN mortar: the declared cluster; do not edit, see: mortar config SERVER\n';
const block = `${begin}10.0.0.1\talpha gluster1\n10.0.0.2\tbeta\n# END mortar\n`;

test('one line for each machine, the canonical name first', () => {
  expect(renderBlock(two)).toBe(block);
});

test.each([
  ['an empty file', ''],
  ['a usual one', '127.0.0.1\tlocalhost\n127.0.1.1\tdebian\n\n::1 ip6-localhost\n'],
  ['one without a newline at its end', '127.0.0.1 localhost'],
  ['one of Windows', '127.0.0.1 localhost\r\n# more\r\n'],
  ['one with empty lines at both ends', '\n\n127.0.0.1 localhost\n\n\n'],
  ['bytes that are no text', '# caf\u00e9 \u0000\u00ff\u0080\n\u000b'],
  ['a block of another program', '# BEGIN ansible\n10.0.0.9 web\n# END ansible\n'],
])('%s gets the block in front, loses it again, and is what it was', (_, text) => {
  const written = place(text, two);
  expect(written).toBe(block + text);
  expect(place(written, two)).toBe(written);
  expect(place(written, [])).toBe(text);
});

test('a block that was moved stays where it is, and one that was edited is as declared again', () => {
  const edited = block.replace('10.0.0.2', '10.9.9.9').replace('\n# END', '\n10.6.6.6 evil\n# END');
  const text = `127.0.0.1 localhost\r\n${edited}::1 localhost`;
  expect(place(text, two)).toBe(`127.0.0.1 localhost\r\n${block}::1 localhost`);
  const table = splitHosts(text);
  expect(table.kind === 'split' && isAsDeclared(table, two)).toBe(false);
});

test('markers with line ends of Windows, with blanks, or of another version are markers', () => {
  const old = '  # BEGIN mortar, as it was called once\r\n1.2.3.4 x\r\n# END mortar\r\n';
  expect(place(`a\n${old}b`, two)).toBe(`a\n${block}b`);
});

describe('refused', () => {
  test.each([
    [
      'a block without its end',
      `${begin}10.0.0.1 alpha\n127.0.0.1 localhost\n`,
      /that begins in line 1 has lost its end/,
    ],
    [
      'a block without its beginning',
      `127.0.0.1 localhost\n# END mortar\n`,
      /that ends in line 2 has lost its beginning/,
    ],
    ['an end before the beginning', `# END mortar\n${begin}`, /that ends in line 1 has lost its beginning/],
    ['two blocks', `${block}127.0.0.1 localhost\n${block}`, /a second block of Mortar begins in line 6/],
    ['two ends', `${block}# END mortar\n`, /a second block of Mortar ends in line 5/],
  ])('%s', (_, text, sentence) => {
    expect(splitHosts(text)).toEqual({ kind: 'refused', sentence: expect.stringMatching(sentence) });
  });
});

test('whatever is pushed, a thousand times over, everything outside of the block stays byte for byte what it is', async () => {
  const name = fc.stringMatching(/^[a-z][a-z0-9-]{0,8}$/);
  const hosts = fc.array(fc.tuple(fc.ipV4(), fc.array(name, { minLength: 1, maxLength: 3 })), {
    maxLength: 5,
  });
  const line = fc.oneof(
    fc.constantFrom(
      '127.0.0.1\tlocalhost',
      '127.0.1.1 alpha',
      '',
      '# comment',
      '10.0.0.1 alpha # ours',
      '# BEGIN ansible',
    ),
    fc.string({
      unit: fc.integer({ min: 0, max: 255 }).map((code) => String.fromCharCode(code)),
      maxLength: 20,
    }),
  );
  const file = fc
    .array(fc.tuple(line, fc.constantFrom('\n', '\r\n')), { maxLength: 8 })
    .chain((lines) => fc.tuple(fc.constant(lines.map((each) => each.join('')).join('')), line))
    .map(([text, last]) => text + last)
    .filter((text) => !/^\s*# (BEGIN|END) mortar\b/m.test(text));
  await fc.assert(
    fc.property(file, fc.array(hosts, { minLength: 1, maxLength: 4 }), fc.nat(), (text, pushes, at) => {
      // An operator may have moved the block to any line.
      const lines = text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
      const cut = lines.slice(0, at % (lines.length + 1)).join('');
      const isWholeLine = cut === '' || cut.endsWith('\n');
      let now = isWholeLine ? cut + renderBlock(two) + text.slice(cut.length) : text;
      for (const push of pushes) {
        const declared = push.map(([address, names]) => entries([address, ...names].join(' '))[0]!);
        now = place(now, declared);
        const table = splitHosts(now);
        if (table.kind === 'refused') throw new Error(table.sentence);
        expect(table.before + table.after).toBe(text);
        expect(table.block ?? '').toBe(renderBlock(declared));
      }
      expect(place(now, [])).toBe(text);
    }),
    { numRuns: 1_000 },
  );
});
