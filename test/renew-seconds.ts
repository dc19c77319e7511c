// npm run test:seconds: writes the durations of the last runs into the table of slow tests.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listTests, slowRows } from './support/runner/list-tests.ts';
import { readSeconds, renewTable } from './support/runner/measured-seconds.ts';

/** A file of one second takes about this long beside the other tests. */
const slowSeconds = 3;

const root = join(import.meta.dirname, '..');
const files = listTests(root);
const unmeasured = ['test/slow-tests.ts', 'test/slow-unit-tests.ts'].flatMap((name) => {
  const table = join(root, name);
  const renewed = renewTable(readFileSync(table, 'utf8'), files, (path) => readSeconds(root, path));
  writeFileSync(table, renewed.text);
  return renewed.unmeasured;
});
for (const name of unmeasured) process.stdout.write(`not measured: ${name}\n`);
for (const { path } of files.filter((file) => !slowRows.includes(file))) {
  const seconds = readSeconds(root, path) ?? 0;
  if (seconds >= slowSeconds) process.stdout.write(`slow, but not in the table: ${path} (${seconds} s)\n`);
}
process.stdout.write(`${slowRows.length - unmeasured.length} of ${slowRows.length} rows renewed\n`);
