// Bundles the two programs of the agent for the servers of a lab. This takes two seconds of a core, so vitest does it once for all labs.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundlePrograms } from '../../packaging/bundle.ts';

/** Returns a directory with the bundles: that of this run of vitest, or else `directory`. */
export async function bundleAgent(directory: string): Promise<string> {
  const shared = process.env.MORTAR_LAB_AGENT;
  if (shared === undefined) await bundlePrograms(['agent', 'privileged'], directory);
  return shared ?? directory;
}

/** Called by vitest before the first lab. Returns the teardown. */
export async function setup(): Promise<() => Promise<void>> {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-agent-'));
  process.env.MORTAR_LAB_AGENT = await bundleAgent(directory);
  return () => rm(directory, { recursive: true });
}
