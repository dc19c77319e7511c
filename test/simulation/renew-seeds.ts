// After a change of Mortar, a seed may no longer find its bug. This program searches for a new seed and writes it to mutations.ts.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findPlanted } from './find-planted.ts';
import { mutations } from './mutations.ts';

const files = ['mutations.ts', 'unattended-mutations.ts', 'group-mutations.ts'].map((name) =>
  join(import.meta.dirname, name),
);

/**
 * For each bug whose own seed does not find it, tries at most `count` seeds, starting with `from`. Returns the names of the bugs that were
 * not found.
 */
export async function renewSeeds(
  { from, count, workers }: { from: number; count: number; workers: number },
  say: (line: string) => void,
): Promise<string[]> {
  const lost: string[] = [];
  for (const { name, foundBy } of mutations) {
    const known = await findPlanted(name, { from: foundBy.seed, count: 1, workers: 1 });
    if (known !== null) continue;
    const found = await findPlanted(name, { from, count, workers });
    if (found === null) {
      lost.push(name);
      say(`${name}: not in ${count} seeds`);
      continue;
    }
    for (const file of files) await writeFile(file, withSeed(await readFile(file, 'utf8'), name, found));
    say(`${name}: seed ${found}`);
  }
  return lost;
}

/** Returns the text of a list of bugs with a new seed for the one with this name, if the list has it. */
export function withSeed(text: string, name: string, seed: number): string {
  const start = text.indexOf(`name: '${name}'`);
  if (start < 0) return text;
  const end = text.indexOf('foundBy: ', start);
  return text.slice(0, end) + text.slice(end).replace(/\d+/, `${seed}`);
}
