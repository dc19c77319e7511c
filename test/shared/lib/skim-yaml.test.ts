// The check before the parser follows every form of YAML to its end, and takes no text for structure.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { pointerOf } from '../../../shared/lib/json-pointer.ts';
import { skimYaml } from '../../../shared/lib/skim-yaml.ts';
import { excessiveEnds } from '../runtime/input/large-files.ts';

const deep = '['.repeat(40);

function pathsIn(value: unknown, path: readonly string[] = []): (readonly string[])[] {
  if (typeof value !== 'object' || value === null) return [path];
  return [path, ...Object.entries(value).flatMap(([name, each]) => pathsIn(each, [...path, name]))];
}

function expectFollowed(start: string): void {
  const text = `${start}\nlast: 1\n`;
  const places = skimYaml(text);
  const missing = pathsIn(parse(text, { logLevel: 'error' })).filter((path) => !places.get(pointerOf(path)));
  expect(missing, text).toEqual([]);
}

/** In some styles, the library writes invalid YAML or another structure: for an empty list, or for "-\na" and "?\na" in brackets. */
function isReadBack(written: string, value: unknown): boolean {
  try {
    return JSON.stringify(pathsIn(parse(written, { logLevel: 'error' }))) === JSON.stringify(pathsIn(value));
  } catch {
    return false;
  }
}

test.each([
  '%YAML 1.2\n--- # a: b\na:\n- b: 1\n  c:\n  - - d\n-\n- e\nf:',
  `a: |+ # b: c\n  ${deep}\n\n  # "\n  d: '\ne:\n  - >2-\n     ${deep}\n  - |\n  - f`,
  `a: it's ${deep}\n  ${deep}\n  - "b\n  # c: ${deep}\nd: http://e#f # g: h`,
  `"a: b" : "\\"\n  ${deep}\\\\"\n'c': '''\n  ${deep}\\'`,
  'a: [b: 1, {c, "d":2, e: , f:g: h}, # ]\n  i\n  j, ? k : l,\n]',
  'a: [? b, ?\n\n  c\n]',
  'a: &a # b: c\n  !!map\n  &k b: !!seq &l\n  - 1\nc: *a\n*k : [*l, &e , !<tag:yaml.org,2002:str> d]',
  '? a\n: - b\n? c\n? |-\n  d\n: e: f',
])('%j is followed to its end', (text) => {
  expectFollowed(text);
  expectFollowed(text.replaceAll('\n', '\r\n'));
});

test('so is any value in any style', () => {
  const text = fc.string({ unit: fc.constantFrom(...'ab \n:#-?,[]{}"\'\\&*!|>'), maxLength: 40 });
  const values = fc.anything({ key: fc.constantFrom('a', 'b c', 'd: e', '-'), values: [text], maxDepth: 3 });
  const styles = fc.record({
    collectionStyle: fc.constantFrom('block', 'flow'),
    defaultStringType: fc.constantFrom('PLAIN', 'QUOTE_SINGLE', 'QUOTE_DOUBLE', 'BLOCK_LITERAL'),
    indentSeq: fc.boolean(),
  });
  fc.assert(
    fc.property(values, styles, (a, style) => {
      const written = stringify({ a, again: a }, { ...style, defaultKeyType: 'PLAIN', lineWidth: 30 });
      fc.pre(isReadBack(written, { a, again: a }));
      expectFollowed(`first:\n${written.replace(/^/gm, '  ')}`);
    }),
  );
});

test('a chain of merges adds no depth', () => {
  const chain = Array.from({ length: 50 }, (_, n) => `k${n}: &a${n + 1} {<<: *a${n}, b: 2}\n`);
  expect(skimYaml(`a: &a0 {b: 1}\n${chain.join('')}`).get('/k49/b')?.line).toBe(51);
});

test.each(excessiveEnds)('%s: the limit of %s is found without the parser', (_, limit, make) => {
  expect(() => skimYaml(make())).toThrow(`over the limit of ${limit}`);
});
