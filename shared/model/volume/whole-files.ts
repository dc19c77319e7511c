// While a brick of a dispersed volume awaits its heal, a listing can have its outdated sizes, and clients read no further. Without
// readdirp, they look up each file instead.
import type { Volume } from './volume.ts';

/** The `given` options of a mount, with the one that a volume of this kind needs, unless they decide otherwise. */
export function withWholeFiles(given: readonly string[], kind: Volume['kind'] | undefined): string[] {
  const isNeeded = kind === 'disperse' && !given.some((option) => option.startsWith('use-readdirp='));
  return isNeeded ? [...given, 'use-readdirp=no'] : [...given];
}
