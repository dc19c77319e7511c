// The time and memory of the verification of a move, on two bricks that are written directly. Their inodes are cached, and no list crosses a network.
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert } from '../../shared/lib/assert.ts';
import { canTakeCensus, gfidOf, makeCensusBricks } from '../support/agent/census-bricks.ts';
import { bundleReader, type Cost, type ReaderProgram } from '../support/agent/reader-program.ts';
import type { Bench, BenchRow } from './bench.ts';

const smallest = 1_000;
const perDirectory = 100;
const mostMebibytes = 100;

export const census: Bench = {
  name: 'census',
  question: 'How much time and memory does the verification of a move take?',
  async run(say, isShort) {
    assert(canTakeCensus(), 'this bench needs root');
    const reader = await bundleReader();
    const small = measure(reader, smallest).own;
    const rows = (isShort ? [10_000] : [10_000, 100_000]).flatMap((count): BenchRow[] => {
      say(`  ${count} entries`);
      const { own, findSeconds } = measure(reader, count);
      return [
        {
          what: `${count} entries, CPU time of both lists and the comparison`,
          samples: { unit: 's', values: [own.seconds] },
          besides: { what: 'find -ls, twice', samples: { unit: 's', values: [findSeconds] } },
          goal: null,
        },
        {
          what: `${count} entries, peak memory`,
          samples: { unit: 'MiB', values: [own.mebibytes] },
          besides: { what: `${smallest} entries`, samples: { unit: 'MiB', values: [small.mebibytes] } },
          goal: { sentence: `at most ${mostMebibytes} MiB`, isMet: own.mebibytes <= mostMebibytes },
        },
      ];
    });
    reader.remove();
    return rows;
  },
};

/** Half of the files move, a client deletes a tenth, and one is lost. */
function measure(reader: ReaderProgram, count: number): { own: Cost; findSeconds: number } {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-census-'));
  const own = { seconds: 0, mebibytes: 0 };
  const bricks = makeCensusBricks(reader, directory, 2, own);
  const on = (brick: number, ...path: string[]): string => join(directory, String(brick), ...path);
  const forEach = (visit: (parent: string, name: string, at: number) => void): void => {
    for (let at = 0; at < count; at += 1)
      visit(`d${Math.floor(at / perDirectory)}`, `document-${at}.txt`, at % perDirectory);
  };
  try {
    forEach((parent, name, at) => {
      if (at > 0) writeFileSync(on(0, parent, name), '');
      else for (const brick of [0, 1]) mkdirSync(on(brick, parent));
    });
    bricks.stamp();
    bricks.onAll('open');
    bricks.onAll('before');
    const times = bricks.sh("TIMEFORMAT='%U %S'; { time find . . -fls /dev/null; } 2>&1");
    const findSeconds = times.split(' ').reduce((sum, seconds) => sum + Number(seconds), 0);
    forEach((parent, name, at) => {
      if (at % 2 === 1) renameSync(on(0, parent, name), on(1, parent, name));
      if (at % 10 !== 1) return;
      rmSync(on(1, parent, name));
      bricks.log(1, `E${gfidOf(`${parent}/${name}`)}`, '5', `${gfidOf(parent)}/${name}`, '');
    });
    rmSync(on(0, 'd0/document-2.txt'));
    bricks.onAll('after');
    bricks.onAll('changes');
    const { names, lost } = bricks.compare();
    assert(names === count && lost.count === 1, `${lost.count} of ${names} names are lost, instead of one`);
    return { own, findSeconds };
  } finally {
    rmSync(directory, { recursive: true });
  }
}
