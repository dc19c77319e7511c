// How the time to read a user's file grows with its size, and what the refusal of a file past a limit costs.

import { readFileSync } from 'node:fs';
import { readClusterFile } from '../../shared/runtime/cluster-toml.ts';
import { ConfigError } from '../../shared/runtime/config-file.ts';
import { parseSettings } from '../../shared/runtime/input/parse-settings.ts';
import { designCluster, excessiveFiles, writers } from '../shared/runtime/input/large-files.ts';
import { type Bench, type BenchRow, medianOf, type Samples } from './bench.ts';

/** Four times the size, and a quarter for noise. Quadratic time would give 16. */
const mostRatio = 5;

export const reader: Bench = {
  name: 'reader',
  question: 'Is the time to read a file linear, and does a refusal cost no more than a large valid file?',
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
    const largest = await measure([writers.YAML(designCluster(1))], read);
    rows.push({
      what: 'the slowest refusal of a file past a limit',
      samples: { unit: 'ms', values: [slowest] },
      besides: { what: 'reading the design size in YAML', samples: largest },
      goal: { sentence: 'no longer', isMet: slowest <= medianOf(largest) },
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
    const before = processorMs();
    await use(text);
    values.push(processorMs() - before);
  }
  return { unit: 'ms', values };
}

/** Of this process and its ended children, which read YAML. Linux counts in hundredths of a second. */
function processorMs(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').replace(/.*\) /, '').split(' ');
  return fields.slice(11, 15).reduce((sum, ticks) => sum + 10 * Number(ticks), 0);
}
