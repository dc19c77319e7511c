// The output of -o yaml reads back equal in YAML 1.1, in YAML 1.2 and in Mortar.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { writeYaml } from '../../../coordinator/cli/write-yaml.ts';
import { parseSettings } from '../../../shared/runtime/input/parse-settings.ts';
import { randomCases } from '../../support/random/random-cases.ts';
import { awkwardValues } from './awkward-values.ts';

/** What YAML 1.1 permits, without the tab and its further line ends. The library reads more than that. */
const permitted = /^[\n -~\u00a0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd\u{10000}-\u{10ffff}]*$/u;

test('any value reads back equal', async () => {
  await fc.assert(
    fc.property(awkwardValues, async (a) => {
      const text = writeYaml({ a });
      expect(text).toMatch(permitted);
      expect(parse(text, { version: '1.1' })).toEqual({ a });
      expect(parse(text, { version: '1.2' })).toEqual({ a });
      // With an ampersand, each case would start a process.
      if (!text.includes('&')) expect((await parseSettings('file', text, '')).value).toEqual({ a });
    }),
    { numRuns: randomCases(2000) },
  );
});

test.each([
  ['=', '"="'],
  ['<<', '"<<"'],
  ['0o17', '"0o17"'],
  ['off', '"off"'],
  ['2026-12-01 10:00:00.', '"2026-12-01 10:00:00."'],
  ['a\tb\u009b', '"a\\tb\\u009b"'],
  [1e-7, '1.0e-7'],
  [1e21, '1.0e+21'],
  ['10.0.0.1', '10.0.0.1'],
  ['gluster1:/bricks/größe 1', 'gluster1:/bricks/größe 1'],
])('%j is written as %s', (a, written) => {
  expect(writeYaml({ a })).toBe(`a: ${written}\n`);
});
