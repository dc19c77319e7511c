// Equality of JSON, held against Node's own.
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSameJson } from '../../../shared/lib/same-json.ts';

const cases: [unknown, unknown, boolean][] = [
  [{ a: 1, b: [2, null] }, { b: [2, null], a: 1 }, true],
  [{ a: 1 }, { a: 1, b: 2 }, false],
  [{ a: 1, b: 2 }, { a: 1 }, false],
  [{ a: 1, b: 2 }, { a: 1, c: 2 }, false],
  [[], {}, false],
  [{}, [], false],
  [[1, 2], [2, 1], false],
  [[1], [1, 2], false],
  [null, {}, false],
  [0, false, false],
  ['1', 1, false],
];
for (const [a, b, isSame] of cases) {
  test(`${JSON.stringify(a)} and ${JSON.stringify(b)} are ${isSame ? '' : 'not '}the same`, () => {
    expect(isSameJson(a, b)).toBe(isSame);
  });
}

test('it answers as Node does for any JSON', async () => {
  const json = fc.jsonValue({ maxDepth: 3 }).map((value) => JSON.parse(JSON.stringify(value)));
  await fc.assert(
    fc.property(json, json, (a, b) => {
      expect(isSameJson(a, b)).toBe(isDeepStrictEqual(a, b));
      expect(isSameJson(a, structuredClone(a))).toBe(true);
    }),
  );
});
