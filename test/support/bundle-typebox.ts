// Bundles typebox for load-typebox.ts, once for each run of vitest.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';

/** All that Mortar and its dependencies import. Each part must come from the same copy, because they share settings. */
const parts = ['typebox', 'typebox/compile', 'typebox/format', 'typebox/system', 'typebox/value'];

/** Returns the teardown. */
export async function setup(): Promise<() => Promise<void>> {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-typebox-'));
  await build({
    ...{ absWorkingDir: import.meta.dirname, entryPoints: parts.map((part) => ({ in: part, out: part })) },
    ...{ bundle: true, splitting: true, format: 'esm', outdir: directory, outExtension: { '.js': '.mjs' } },
  });
  process.env.MORTAR_TYPEBOX = directory;
  return () => rm(directory, { recursive: true });
}
