// npm run check [-- FILTER …]: types, lint, the quick unit tests, and more tests of the files that have changed since it last passed. With a
// filter, which goes to vitest as it is, all unit tests of the files that it names run instead.
import { join } from 'node:path';
import { findChanges } from './support/runner/changed-files.ts';
import { quickTests } from './support/runner/quick-tests.ts';
import { runChecks } from './support/runner/run-checks.ts';

const root = join(import.meta.dirname, '..');
const filters = process.argv.slice(2);
const isQuick = filters.length === 0;
const { files, hasNewSettings, accept } = await findChanges(root);
const args = isQuick ? quickTests(root, files) : filters;
process.exitCode = await runChecks([
  { sources: hasNewSettings ? 'all' : files, tests: [{ part: 'main', projects: ['unit'], isQuick, args }] },
]);
if (isQuick && process.exitCode === 0) accept();
