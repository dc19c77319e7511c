// What a scrub costs: CPU and memory of the first brick of a subvolume, which also compares, and the throughput of a client.
import { assert } from '../../shared/lib/assert.ts';
import { bundleReader } from '../support/agent/reader-program.ts';
import { installPrograms } from '../support/programs/install-programs.ts';
import { type Bench, type BenchRow, medianOf, type Samples, withoutGoals } from './bench.ts';
import { measureBricks } from './scrub/bricks.ts';
import { measureClient } from './scrub/client.ts';

const fullEntries = 1_000_000;

export const scrub: Bench = {
  name: 'scrub',
  question: 'How much CPU time, memory and throughput does a scrub take?',
  isOnlyByName: true,
  async run(say, isShort) {
    assert(process.getuid?.() === 0, 'this bench needs root');
    const entries = Number(process.env.MORTAR_BENCH_ENTRIES ?? (isShort ? 20_000 : fullEntries));
    assert(entries % 1_000 === 0 && entries > 0, 'MORTAR_BENCH_ENTRIES must be a multiple of 1000');
    await installPrograms(['unit'], say);
    const reader = await bundleReader();
    const measure = (count: number, fileBytes: number, redundancy = 0) => {
      say(`  ${count} entries of ${fileBytes} bytes`);
      return measureBricks(reader, { count, fileBytes, redundancy }, isShort ? 1 : 3);
    };
    const rows: BenchRow[] = [];
    try {
      const [tenth, all] = [measure(entries / 10, 0), measure(entries, 0)];
      const memory = `${entries} entries, peak memory`;
      rows.push(
        ratioRow(`${entries} entries, CPU time for metadata`, all.seconds, 'find -printf', all.reference, 3),
        ratioRow(`${entries} entries, growth of the CPU time`, all.seconds, 'a tenth', tenth.seconds, 12),
        {
          ...{ what: memory, samples: all.memory, besides: { what: 'a tenth', samples: tenth.memory } },
          goal: { sentence: 'at most 100 MiB', isMet: Math.max(...all.memory.values) <= 100 },
        },
      );
      const largeCount = Math.ceil(entries / 16_000);
      for (const [what, count, fileBytes, redundancy] of [
        ['files of 4 KiB', entries / 10, 4096, 0],
        ['files of 16 MiB', largeCount, 16 * 1024 ** 2, 0],
        ['fragments of 16 MiB', largeCount, 16 * 1024 ** 2, 1],
      ] as const) {
        const { seconds, reference } = measure(count, fileBytes, redundancy);
        rows.push(ratioRow(`${count} ${what}, CPU time for content`, seconds, 'sha256sum', reference, 1));
      }
    } finally {
      reader.remove();
    }
    const { during, without } = await measureClient(say, entries < fullEntries ? 2 : 10);
    rows.push({
      ...{ what: 'a client during a scrub of content at the default rate', samples: during },
      ...{ isHigherBetter: true, besides: { what: 'without a scrub', samples: without } },
      goal: { sentence: 'at least 90%', isMet: medianOf(during) >= 0.9 * medianOf(without) },
    });
    // The start of the program outweighs a small brick.
    return isShort ? withoutGoals(rows) : rows;
  },
};

function ratioRow(what: string, samples: Samples, other: string, reference: Samples, most: number): BenchRow {
  const isMet = medianOf(samples) <= most * medianOf(reference);
  const goal = { sentence: `at most ${most} × ${other}`, isMet };
  return { what, samples, besides: { what: other, samples: reference }, goal };
}
