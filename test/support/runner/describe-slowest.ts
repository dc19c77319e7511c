// Lists the slowest test files of a run, as a starting point for making the tests faster.
import { relative } from 'node:path';
import type { VitestRun } from './count-tests.ts';

const mostShown = 10;
/** Faster files are not worth optimising. */
const leastMs = 10_000;

/** Returns one line for each of the slowest test files, slowest first. */
export function describeSlowest(runs: readonly VitestRun[]): string[] {
  const files = runs.flatMap(({ report }) => report?.testResults ?? []);
  return files
    .map(({ name, startTime, endTime }) => ({ name, tookMs: endTime - startTime }))
    .filter(({ tookMs }) => tookMs >= leastMs)
    .sort((one, other) => other.tookMs - one.tookMs)
    .slice(0, mostShown)
    .map(({ name, tookMs }) => `${Math.round(tookMs / 1000)} s: ${relative('.', name)}`);
}
