// Captured output in which one line of one peer or volume is changed, taken away or doubled: all the others are read as before,
// and that one is read or named among the unread.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseGetState } from '../../../../agent/privileged/gluster/parse-get-state.ts';
import { parsePeerStatus } from '../../../../agent/privileged/gluster/parse-peer-status.ts';
import { parseVolumeInfo } from '../../../../agent/privileged/gluster/parse-volume-info.ts';
import type { Unread } from '../../../../shared/model/report/gluster.ts';
import { randomCases } from '../../../support/random/random-cases.ts';
import { fixtureNames, readFixture, versions } from './fixtures.ts';

interface Entries {
  readonly read: readonly object[];
  readonly unread: readonly Unread[];
}

/** How each is read, and the lines of the entry that a line belongs to. */
const kinds: readonly [RegExp, (text: string) => Entries, RegExp][] = [
  [
    /^get-state-.*\.txt$/,
    (text) => {
      const { peers, volumes, unread } = parseGetState(text);
      return { read: [...peers, ...volumes], unread };
    },
    /^(?:(?:Peer|Volume)[0-9]+\..*\n)+/gm,
  ],
  [/^volume-info.*\.xml$/, parseVolumeInfo, /^ {6}<volume>\n[\s\S]*?^ {6}<\/volume>\n/gm],
  [/^peer-status.*\.xml$/, parsePeerStatus, /^ {4}<peer>\n[\s\S]*?^ {4}<\/peer>\n/gm],
];

const cases = kinds.flatMap(([pattern, read, entry]) =>
  versions.flatMap((version) =>
    fixtureNames(version, pattern).flatMap((name) => {
      const text = readFixture(version, name);
      // One run of lines holds all volumes of get-state: each is told apart by its number.
      const found = [...text.matchAll(entry)].flatMap(({ 0: lines, index }) => entriesIn(lines, index));
      return found.length < 2 ? [] : [{ name: `${version}/${name}`, text, read, entries: found }];
    }),
  ),
);

interface Span {
  readonly from: number;
  readonly to: number;
}

function entriesIn(lines: string, index: number): Span[] {
  const spans: Span[] = [];
  let at = index;
  let last = '';
  for (const line of lines.split(/(?<=\n)/)) {
    const own = /^(?:Peer|Volume)[0-9]+/.exec(line)?.[0] ?? 'xml';
    if (own === last) spans.push({ from: spans.pop()?.from ?? at, to: at + line.length });
    else spans.push({ from: at, to: at + line.length });
    last = own;
    at += line.length;
  }
  return spans;
}

const damages = {
  'taken away': () => '',
  doubled: (line: string) => line + line,
  'without its value': (line: string) => line.replace(/(: |>).*?(?=<|\n)/, '$1'),
  'with an unknown word': (line: string) => line.replace(/(: |>)[^<\n]+/, '$1Sideways'),
} as const;

describe('one line of one entry', () => {
  it('is there to be damaged in every kind of output', () => {
    for (const [pattern] of kinds)
      expect(cases.filter(({ name }) => pattern.test(name.split('/')[1] ?? '')).length).toBeGreaterThan(1);
  });

  it.each(Object.entries(damages))('%s takes no other entry away', async (_, damage) => {
    const place = fc.double({ min: 0, max: 0.999_999, noNaN: true });
    await fc.assert(
      fc.property(fc.constantFrom(...cases), place, place, ({ text, read, entries }, which, where) => {
        const { from, to } = entries[Math.floor(which * entries.length)] as Span;
        const lines = text.slice(from, to).split(/(?<=\n)/);
        const at = Math.floor(where * lines.length);
        // Of XML it takes both ends of an element with it, or there is no tree at all.
        const line = lines[at] ?? '';
        fc.pre(!line.startsWith(' ') || /^ *<(\w+)[^/]*<\/\1>\n$/.test(line));
        lines[at] = damage(line);
        const truth = read(text);
        const found = read(text.slice(0, from) + lines.join('') + text.slice(to));
        const gone = truth.read.filter((entry) => !found.read.some((other) => isSame(entry, other)));
        const like = found.read.filter((entry) => !truth.read.some((other) => isSame(entry, other)));
        expect(
          gone.length,
          `${gone.length} of ${truth.read.length} entries are not as they were`,
        ).toBeLessThan(2);
        expect(like.length + found.unread.length).toBeGreaterThanOrEqual(gone.length);
      }),
      { numRuns: randomCases(1500) },
    );
  });
});

function isSame(one: object, other: object): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
