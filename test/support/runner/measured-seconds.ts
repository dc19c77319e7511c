// Keeps how long each test file last took, in a file of its own, so that parallel and interrupted runs lose nothing.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Reporter } from 'vitest/node';
import { pathOf, slowRows, type TestFile } from './list-tests.ts';
import type { TestPart } from './test-part.ts';

const recordOf = (root: string, path: string): string => join(root, '.cache/seconds', `${path}.txt`);

/** Leaves out files that failed, or of which only some cases ran. */
export function createSecondsReporter(part: TestPart): Reporter {
  return {
    onTestModuleEnd(file) {
      const { root, testNamePattern } = file.project.vitest.config;
      const path = file.relativeModuleId;
      const isSample = part === 'main' && slowRows.some((row) => row.path === path && row.tier !== 'main');
      if (file.state() !== 'passed' || isSample || testNamePattern !== undefined) return;
      const record = recordOf(root, path);
      mkdirSync(dirname(record), { recursive: true });
      writeFileSync(record, `${(file.diagnostic().duration / 1000).toFixed(2)}\n`);
    },
  };
}

export function readSeconds(root: string, path: string): number | null {
  const record = recordOf(root, path);
  const seconds = existsSync(record) ? Number.parseFloat(readFileSync(record, 'utf8')) : Number.NaN;
  return Number.isNaN(seconds) ? null : seconds;
}

/** Returns the source of the table with the measured seconds, and the names of the rows that have none. */
export function renewTable(
  source: string,
  files: readonly TestFile[],
  secondsOf: (path: string) => number | null,
): { text: string; unmeasured: string[] } {
  const unmeasured: string[] = [];
  const text = source.replaceAll(/(?<=\['([\w/-]+)', )\d+/g, (old, name: string) => {
    const path = pathOf(name);
    const members = files.filter((file) =>
      slowRows.includes(file) ? file.path === path : file.path.startsWith(path),
    );
    const measured = members.flatMap((file) => secondsOf(file.path) ?? []);
    if (measured.length === members.length)
      return `${Math.max(1, Math.round(measured.reduce((sum, one) => sum + one, 0)))}`;
    unmeasured.push(name);
    return old;
  });
  return { text, unmeasured };
}
