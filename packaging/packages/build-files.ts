// Builds the files that every way of installation shares: the bundled programs, the dashboard, the licences in them, and the manual pages that
// are generated from the programs.
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createProgram } from '../../coordinator/cli/program.ts';
import { bundlePrograms, type ProgramName } from '../bundle.ts';
import { bundleDashboard } from '../bundle-dashboard.ts';
import { findingsPage } from '../documentation/findings-page.ts';
import { manPage } from '../documentation/man-page.ts';

/** Writes the programs `names`, and everything that belongs to them, to `directory`. `suffix` is appended to their version. */
export async function buildFiles(
  names: readonly ProgramName[],
  directory: string,
  suffix = '',
): Promise<void> {
  await mkdir(directory, { recursive: true });
  const inside = [
    ...(await bundlePrograms(names, directory, suffix)),
    ...(await bundleDashboard(join(directory, 'dashboard/dist'))),
  ];
  await writeFile(join(directory, 'third-party.license'), await licensesOf(inside));
  await writeFile(join(directory, 'mortar.1'), manPage(programFor(() => {})));
  await writeFile(join(directory, 'mortar-findings.7'), findingsPage());
}

/** Returns the `mortar` program. What it prints is passed to `write`. */
export function programFor(write: (text: string) => void): ReturnType<typeof createProgram> {
  return createProgram({
    ...{ write, complain() {}, exitWith() {} },
    ...{ width: null, height: null, paint: (text: string) => text },
  });
}

/** Returns the licences of the npm packages in the programs, which must be distributed with them. */
async function licensesOf(directories: readonly string[]): Promise<string> {
  const texts = directories.map(async (directory) => {
    const name = (await readdir(directory)).find((file) => /^licen[cs]e/i.test(file));
    const { name: packageName, license } = JSON.parse(
      await readFile(join(directory, 'package.json'), 'utf8'),
    );
    const text = name === undefined ? '' : await readFile(join(directory, name), 'utf8');
    return `${packageName} (${license ?? 'see its text'})\n\n${text.trim()}\n`;
  });
  return (await Promise.all(texts)).join(`\n${'-'.repeat(72)}\n\n`);
}
