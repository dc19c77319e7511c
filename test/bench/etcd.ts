// The database and the memory of a real etcd under a leader that writes as fast as it can.
import { createEtcdSpace } from '../../coordinator/standby/etcd-space.ts';
import { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { findEtcd } from '../support/standby/etcd-process.ts';
import { startLoneLeader } from '../support/standby/lone-leader.ts';
import { type Bench, type BenchRow, withoutGoals } from './bench.ts';

/** A step of an expansion, and one of a plan near the largest size. etcd keeps up to 6,000 writes in memory. */
const loads = [
  {
    what: '3.4 kB',
    bytes: 3_400,
    counts: [5_000, 50_000],
    short: [500, 1_000],
    most: { database: 64, memory: 256 },
  },
  {
    what: '350 kB',
    bytes: 350_000,
    counts: [1_500, 3_000],
    short: [50, 100],
    most: { database: 256, memory: 1_024 },
  },
] as const;
const changesPerLook = 50;

export const etcd: Bench = {
  name: 'etcd',
  question: 'Do the database and the memory of etcd stay bounded?',
  isOnlyByName: true,
  async run(say, isShort) {
    const rows: BenchRow[] = [];
    for (const { what, bytes, most, ...load } of loads) {
      say(`  changes of ${what}`);
      const counts = isShort ? load.short : load.counts;
      const [early, late] = await measure(bytes, counts);
      const [few, many] = counts.map((count) => count.toLocaleString('en'));
      for (const part of ['database', 'memory'] as const) {
        const samplesOf = (peaks?: Peaks) => ({
          unit: 'MiB',
          values: [(peaks?.[part] ?? Number.NaN) / 1024 ** 2],
        });
        const samples = samplesOf(late);
        rows.push({
          ...{ group: `${many} changes of ${what}`, what: part, samples },
          besides: { what: `after ${few}`, samples: samplesOf(early) },
          goal: { sentence: `at most ${most[part]} MiB`, isMet: Math.max(...samples.values) <= most[part] },
        });
      }
    }
    return isShort ? withoutGoals(rows) : rows;
  },
};

type Peaks = Record<'database' | 'memory', number>;

/** Returns the highest values until each of `counts`. */
async function measure(bytes: number, counts: readonly number[]): Promise<Peaks[]> {
  const stack = new ReleaseStack();
  try {
    const leader = await startLoneLeader(stack, await findEtcd());
    const space = createEtcdSpace(leader);
    const peaks: Peaks = { database: 0, memory: 0 };
    let made = 0;
    return await Array.fromAsync(counts, async (count) => {
      for (; made < count; made += changesPerLook) {
        await leader.change(changesPerLook, bytes);
        peaks.database = Math.max(peaks.database, (await leader.status()).fileBytes);
        peaks.memory = Math.max(peaks.memory, await leader.memoryBytes());
        await space.tend();
      }
      return { ...peaks };
    });
  } finally {
    await stack.release();
  }
}
