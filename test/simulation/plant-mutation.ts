// Plants a bug: later imports of the mutated module in this process get its text with one place changed. Mortar needs no changes for this,
// and the bug disappears with the process.
import { registerHooks } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Mutation } from './mutation.ts';
import { mutations } from './mutations.ts';

const root = join(import.meta.dirname, '../..');

/** Loads the simulation, with the bug of this name if one is given. Throws if the file of the bug was loaded before. */
export async function loadSimulation(name: string | undefined): Promise<typeof import('./simulation.ts')> {
  if (name === undefined) return import('./simulation.ts');
  const mutation = findMutation(name);
  const target = pathToFileURL(join(root, mutation.file)).href;
  let isPlanted = false;
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      if (url !== target) return loaded;
      isPlanted = true;
      return { ...loaded, source: mutate(mutation, String(loaded.source)) };
    },
  });
  const simulation = await import('./simulation.ts');
  if (!isPlanted) throw new Error(`${mutation.file} was loaded before "${name}" could be planted in it`);
  return simulation;
}

/** Returns the text with the bug. Throws if the place does not occur exactly once, because the code has changed since. */
export function mutate({ name, file, find, replace }: Mutation, text: string): string {
  const parts = text.split(find);
  if (parts.length !== 2) {
    throw new Error(`the mutation "${name}" looks for what is ${parts.length - 1} times in ${file}: ${find}`);
  }
  return parts.join(replace);
}

/** Throws if there is no mutation with that name. */
export function findMutation(name: string): Mutation {
  const found = mutations.find((mutation) => mutation.name === name);
  if (found === undefined) throw new Error(`there is no mutation "${name}"`);
  return found;
}
