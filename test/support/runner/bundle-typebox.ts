// Bundles typebox for load-typebox.ts. The bundle is kept, because Node caches compiled code by path.
import { existsSync, mkdirSync, mkdtempSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import manifest from '../../../package.json' with { type: 'json' };

const cache = join(import.meta.dirname, '../../../.cache');
export const typeboxBundle = join(cache, `typebox-${manifest.devDependencies.typebox}`);

/** All that Mortar and its dependencies import. Each part must come from the same copy, because they share settings. */
const parts = ['typebox', 'typebox/compile', 'typebox/format', 'typebox/system', 'typebox/value'];

/** Called by vitest before the unit tests. */
export async function setup(): Promise<void> {
  if (existsSync(typeboxBundle)) return;
  mkdirSync(cache, { recursive: true });
  const unfinished = mkdtempSync(`${typeboxBundle}.`);
  await build({
    ...{ absWorkingDir: import.meta.dirname, entryPoints: parts.map((part) => ({ in: part, out: part })) },
    ...{ bundle: true, splitting: true, format: 'esm', outdir: unfinished, outExtension: { '.js': '.mjs' } },
  });
  // Another run may have been faster.
  if (!existsSync(typeboxBundle)) renameSync(unfinished, typeboxBundle);
}
