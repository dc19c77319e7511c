// Bundles the programs for labs. This takes some seconds of a core, so vitest does it once for each run.
import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { agentPrograms, bundlePrograms } from '../../../../packaging/bundle.ts';

/** Returns a directory with the bundles of the agent: that of this run of vitest, or else `directory`. */
export async function bundleAgent(directory: string): Promise<string> {
  const shared = process.env.MORTAR_LAB_BUNDLES;
  if (shared === undefined) await bundlePrograms(agentPrograms, directory);
  return shared ?? directory;
}

/** Returns the command of the bundled coordinator, which starts faster and has no dashboard; undefined if `setup` has not run. */
export function bundledCoordinator(): string[] | undefined {
  const shared = process.env.MORTAR_LAB_BUNDLES;
  return shared === undefined ? undefined : [process.execPath, join(shared, 'coordinator.mjs')];
}

/** Called by vitest for each project, before the first lab. Returns the teardown. */
export async function setup(): Promise<() => Promise<void>> {
  if (process.env.MORTAR_LAB_BUNDLES !== undefined) return async () => {};
  const directory = await mkdtemp(join(tmpdir(), 'mortar-bundles-'));
  await bundlePrograms([...agentPrograms, 'coordinator'], directory);
  // SQLite is not bundled.
  await symlink(join(import.meta.dirname, '../../../../node_modules'), join(directory, 'node_modules'));
  process.env.MORTAR_LAB_BUNDLES = directory;
  return () => rm(directory, { recursive: true });
}
