// The pictures of the README can be taken again: the program runs as a developer runs it, into another directory.
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { missingForBrowser } from './open-browser.ts';

const program = join(import.meta.dirname, '../../packaging/documentation/pictures/main.ts');
/** The program waits for a simulated fleet on the real clock. */
const timeout = 600_000;

test.skipIf(missingForBrowser() !== null)('show the overview and an expansion', { timeout }, async () => {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-pictures-'));
  try {
    await promisify(execFile)(process.execPath, [program, directory]);
    const overview = await readFile(join(directory, 'overview.png'));
    expect(overview.subarray(1, 4).toString()).toBe('PNG');
    const expansion = await readFile(join(directory, 'expansion.svg'), 'utf8');
    expect(expansion).toMatch(/below 30%.*\$ mortar plan approve grow-films-.*\$ mortar status/s);
  } finally {
    await rm(directory, { recursive: true });
  }
});
