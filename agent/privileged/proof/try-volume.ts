// Uses an expanded volume through new mounts. The test file is written through a mount of the new subvolume alone. That one has no translator
// for times, so the times that users see stay the same, and old bricks, which may be full, are not touched.
import { randomBytes } from 'node:crypto';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { withMounts } from '../file-repair/fresh-mounts.ts';
import { readGraph } from '../file-repair/volume-graph.ts';
import { subvolumesIn } from '../gluster/parse-client-graph.ts';
import { readSample } from './read-sample.ts';
import type { TryVolume } from './trial.ts';

/** Answers of a brick that works. */
const refusalCodes: readonly string[] = ['ENOSPC', 'EDQUOT', 'EROFS', 'EACCES', 'EPERM'];

export const tryVolume: TryVolume = async (volume, writesFrom, edges) => {
  const graph = await readGraph(volume.name, edges, volume);
  const mounting = { graph, runCommand: edges.runCommand };
  const read = withMounts(mounting, async ({ rootOf }) => readSample(await rootOf(graph.top)));
  async function writeEach(): Promise<(string | null)[]> {
    const refusals = [];
    for (const part of subvolumesIn({ bricks: graph.bricks.slice(writesFrom) })) {
      const refusal = await withMounts(mounting, async ({ rootOf }) => {
        const root = await rootOf(part);
        // The first lookup of the whole volume gives the new bricks the times of its root.
        await read;
        return writeTestFile(`${root}/.mortar-proof-${volume.id}`);
      });
      refusals.push(refusal);
    }
    return refusals;
  }
  const written = writeEach();
  await Promise.allSettled([read, written]);
  return { ...(await read), refusals: await written };
};

/** The name is always the same, so a repeated step removes what an interrupted one has left. */
export async function writeTestFile(path: string): Promise<string | null> {
  const content = randomBytes(4_096);
  try {
    await rm(path, { force: true });
    await writeFile(path, content, { flag: 'wx', mode: 0o600, flush: true });
    if (content.equals(await readFile(path))) return null;
    throw new MortarError('bad-output', 'the new bricks return other content than was written');
  } catch (error) {
    const code = systemCodeOf(error) ?? '';
    if (refusalCodes.includes(code)) return code;
    throw error;
  } finally {
    await rm(path, { force: true });
  }
}
