// npm run test:record: writes the results of the last runs into last-results.json, and their durations into the tables of slow tests.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { recordResults } from './support/results/last-results.ts';
import { listTests, slowRows } from './support/runner/list-tests.ts';
import { readSeconds, renewTable } from './support/runner/measured-seconds.ts';

/** A file of one second takes about this long beside the other tests. */
const slowSeconds = 3;

const root = join(import.meta.dirname, '..');
const files = listTests(root);
const unmeasured = ['test/slow-tests.ts', 'test/slow-lab-tests.ts', 'test/slow-unit-tests.ts'].flatMap(
  (name) => {
    const table = join(root, name);
    const renewed = renewTable(readFileSync(table, 'utf8'), files, (path) => readSeconds(root, path));
    writeFileSync(table, renewed.text);
    return renewed.unmeasured;
  },
);
for (const { path } of files.filter((file) => !slowRows.includes(file))) {
  const seconds = readSeconds(root, path) ?? 0;
  if (seconds >= slowSeconds) process.stdout.write(`slow, but not in the table: ${path} (${seconds} s)\n`);
}
const recorded = recordResults(
  root,
  files.filter(({ tier }) => tier !== 'main').map(({ path }) => path),
);
process.stdout.write(
  `${recorded} results recorded, ${slowRows.length - unmeasured.length} of ${slowRows.length} durations renewed\n`,
);
