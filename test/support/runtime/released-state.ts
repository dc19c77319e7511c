// What each release has stored in a simulated cluster, without its keys: coordinator/intents.db, the files of privileged/, saved/ copies,
// and in entries.base64 the changes that a group had in etcd.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

/** By their commits, the oldest first. Groups and saved copies came with the third. */
export const releases = ['94f3941', '275f3ba', '207a20b', 'f56c6e5'] as const;

/** Returns a directory that ends with the test. */
export function releasedState(release: (typeof releases)[number]): string {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-released-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const archive = join(import.meta.dirname, `../../fixtures/released/${release}.tar.gz`);
  execFileSync('tar', [
    '--extract',
    '--gzip',
    '--no-same-owner',
    `--file=${archive}`,
    `--directory=${directory}`,
  ]);
  return directory;
}
