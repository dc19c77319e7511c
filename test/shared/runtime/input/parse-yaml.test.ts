// YAML in the forms that people and programs write.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { parseSettings } from '../../../../shared/runtime/input/parse-settings.ts';
import { parseYaml } from '../../../../shared/runtime/input/parse-yaml.ts';

test.each<[string, unknown]>([
  ['    a: 1\n    b: 2\n', { a: 1, b: 2 }],
  ['%YAML 1.2\n---\na: 1\n...\n', { a: 1 }],
  ['%YAML 1.1\n---\non: off\nat: 22:00\n', { on: 'off', at: '22:00' }],
  ['"a": 1', { a: 1 }],
  ["'a b' : 1", { 'a b': 1 }],
  ['\ufeff_a: 1\rb: 2\r', { _a: 1, b: 2 }],
  ['? a\n: 1', { a: 1 }],
  ['--- {a: [b: 1], c}', { a: [{ b: 1 }], c: null }],
  ['a: &a {x: 1, y: 1}\nb: {y: 2, <<: [*a, {x: 3, z: 3}]}', { a: { x: 1, y: 1 }, b: { x: 1, y: 2, z: 3 } }],
  [`a: &a 1\nb: [${'*a,'.repeat(1000)}]`, { a: 1, b: Array(1000).fill(1) }],
  // A no-break space is corrected after a key, and stays within a text.
  ['a:\u00a0|\n  note:\u00a0x\nb:\u00a01', { a: 'note:\u00a0x\n', b: 1 }],
  ['a: >-\n  - note:\u3000x', { a: '- note:\u3000x' }],
  ['a: "b\n  note:\u00a0x"', { a: 'b note:\u00a0x' }],
  ["a:\u00a0'b\n  note:\u00a0x'", { a: 'b note:\u00a0x' }],
  // These are TOML.
  ['"a: b" = "c: d"', { 'a: b': 'c: d' }],
  ['["a"] # b: c', { a: {} }],
])('form %# is recognised', async (text, value) => {
  expect((await parseSettings('file', text, '')).value).toEqual(value);
});

test.each([
  ['a: 1\nb: 2\na: 3', 'line 3: invalid YAML; the key exists twice; the first one is on line 1'],
  ['a: &a [*a]', 'line 1: invalid YAML; an alias (*name) has no anchor'],
  ['a: 1\n---\nb: 2', 'line 2: invalid YAML; a second document begins'],
  ['a: {{ name }}', 'line 1: invalid YAML; a key is a table or a list'],
  ['<<: 1', '<< takes only tables'],
  ['a: 1\n```', 'line 2: invalid YAML; remove this line'],
  ['a:\n  b: "\\q"\n  c: "\\z"', 'Invalid escape sequence \\q at line 2, column 7'],
])('%j is refused', (text, problem) => {
  expect(() => parseYaml(text)).toThrow(problem);
});

test('a chain of merges adds no depth', () => {
  const chain = Array.from({ length: 50 }, (_, n) => `k${n}: &a${n + 1} {<<: *a${n}, b: 2}\n`);
  expect(parseYaml(`a: &a0 {b: 1, c: 1}\n${chain.join('')}`).value).toHaveProperty('k49', { b: 2, c: 1 });
});

test('passwords stay as they are written, and out of errors', () => {
  expect(parseYaml('a: 007\nb: null\nc: "null"', true).typed).toEqual({
    a: '007',
    b: null,
    c: 'null',
  });
  expect(() => parseYaml('a: |hunter2', true)).toThrow(
    /^line 1: invalid YAML; put texts with special characters in quotes$/,
  );
});

test('any value is read as it was written', async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 4 }), (a) => {
      const text = stringify({ a }, { defaultKeyType: 'QUOTE_DOUBLE' });
      expect(JSON.stringify(parseYaml(text).value)).toBe(JSON.stringify({ a }));
    }),
  );
});
