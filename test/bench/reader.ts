// How the time to read a user's file grows with its size, and how long the refusal of a file past a limit takes.

import { readClusterFile } from '../../shared/runtime/cluster-toml.ts';
import { ConfigError } from '../../shared/runtime/config-file.ts';
import { parseSettings } from '../../shared/runtime/input/parse-settings.ts';
import { designCluster, excessiveFiles, writers } from '../shared/runtime/input/large-files.ts';
import { type Bench, type BenchRow, medianOf, type Samples } from './bench.ts';

/** Four times the size, and a quarter for noise. Quadratic time would give 16. */
const mostRatio = 5;
const longestRefusalMs = 1000;

export const reader: Bench = {
  name: 'reader',
  question: 'Is the time to read a file linear, and is a file past a limit refused within a second?',
  async run(say, isShort) {
    const runs = isShort ? 1 : 3;
    const rows: BenchRow[] = [];
    for (const [format, write] of Object.entries(writers)) {
      say(`  ${format}`);
      const whole = await measure(Array(runs).fill(write(designCluster(1))), read);
      const quarter = await measure(Array(runs).fill(write(designCluster(1 / 4))), read);
      rows.push({
        what: `reading and checking a cluster of the design size in ${format}`,
        samples: whole,
        besides: { what: 'a quarter of it', samples: quarter },
        goal: {
          sentence: `at most ${mostRatio} times as long`,
          isMet: medianOf(whole) <= mostRatio * medianOf(quarter),
        },
      });
    }
    const refusals = await measure(
      excessiveFiles.values().map(([, , make]) => make()),
      refuse,
    );
    const slowest = Math.max(...refusals.values);
    rows.push({
      what: 'the slowest refusal of a file past a limit',
      samples: { unit: 'ms', values: [slowest] },
      besides: {
        what: 'reading a quarter of the design size',
        samples: await measure([JSON.stringify(designCluster(1 / 4))], read),
      },
      goal: { sentence: `at most ${longestRefusalMs} ms`, isMet: slowest <= longestRefusalMs },
    });
    return rows;
  },
};

async function read(text: string): Promise<void> {
  readClusterFile(await parseSettings('file', text, ''));
}

async function refuse(text: string): Promise<void> {
  const result = await parseSettings('file', text, '').catch((error: unknown) => error);
  if (!(result instanceof ConfigError))
    throw new Error('a file past a limit was not refused', { cause: result });
}

/** The processor time for each text. */
async function measure(texts: Iterable<string>, use: (text: string) => Promise<void>): Promise<Samples> {
  const values: number[] = [];
  for (const text of texts) {
    const before = process.cpuUsage();
    await use(text);
    const { user, system } = process.cpuUsage(before);
    values.push((user + system) / 1000);
  }
  return { unit: 'ms', values };
}
