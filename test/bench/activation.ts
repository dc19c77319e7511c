// What an activation costs the core. Only the CPU time of its thread counts, which depends on the machine, but little on its other work.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type Cost, idle, type Scenario, scenarios, tenth } from './activation/scenarios.ts';
import { type Bench, type BenchRow, medianOf, type Samples } from './bench.ts';
import { heapOption } from './scale.ts';

/** Ten times the volumes may cost this many times as much. */
const mostFactor = 12;

export const activation: Bench = {
  name: 'activation',
  question: 'What does an activation cost at the design size?',
  async run(say, isShort) {
    const small = await measure(tenth);
    const rows: BenchRow[] = [];
    for (const scenario of isShort ? [idle] : scenarios.filter((each) => each !== tenth)) {
      const cost = await measure(scenario);
      say(`  ${scenario.name}: ${medianOf(inMs(cost.activationMs)).toFixed(0)} ms`);
      rows.push(...rowsOf(scenario, cost, small));
    }
    return rows;
  },
};

async function measure({ name }: Scenario): Promise<Cost> {
  const { stdout } = await promisify(execFile)(process.execPath, [
    heapOption,
    join(import.meta.dirname, 'activation/main.ts'),
    name,
  ]);
  return JSON.parse(stdout);
}

function rowsOf(scenario: Scenario, cost: Cost, small: Cost): BenchRow[] {
  const { name: group, goals } = scenario;
  const row = (what: string, samples: Samples, besides: BenchRow['besides'], most?: number): BenchRow => ({
    group,
    what,
    samples,
    besides,
    goal:
      most === undefined
        ? null
        : { sentence: `at most ${most.toFixed(0)} ${samples.unit}`, isMet: medianOf(samples) <= most },
  });
  const memoryOf = ({ mebibytes }: Cost): Samples => ({ unit: 'MiB', values: [mebibytes] });
  const usual = inMs(cost.activationMs);
  const fewer = { what: `with ${tenth.name}`, samples: inMs(small.activationMs) };
  return [
    row(
      'an activation',
      usual,
      { what: 'reading the beats of a second', samples: inMs(cost.intakeMs) },
      goals.usualMs,
    ),
    row(
      'the longest activation',
      inMs([cost.longestMs]),
      { what: 'a usual one', samples: usual },
      goals.longestMs,
    ),
    row('memory', memoryOf(cost), { ...fewer, samples: memoryOf(small) }, goals.mebibytes),
    ...(scenario === idle
      ? [row('ten times the volumes', usual, fewer, mostFactor * medianOf(fewer.samples))]
      : []),
  ];
}

function inMs(values: readonly number[]): Samples {
  return { unit: 'ms', values };
}
