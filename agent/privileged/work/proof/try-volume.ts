// Uses an expanded volume through new mounts. The test file is written through a mount of the new subvolume alone. That one has no translator
// for times, so the times that users see stay the same, and old bricks, which may be full, are not touched.
import { randomBytes } from 'node:crypto';
import type { BigIntStats } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { describeError, MortarError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { writeAttribute } from '../../brick/entries/entry-attributes.ts';
import { type OpenEntry, withEntry } from '../../brick/entries/open-entry.ts';
import { subvolumesIn } from '../../gluster/parse-client-graph.ts';
import { withMounts } from '../../mount/fresh-mounts.ts';
import { readGraph } from '../../mount/volume-graph.ts';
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
        // The sample must not include the test file.
        await read;
        const whyUnpinned = await withEntry(root, '.', (entry) => pinTimes(entry, edges.runCommand));
        return whyUnpinned ?? writeTestFile(`${root}/.mortar-proof-${volume.id}`);
      });
      refusals.push(refusal);
    }
    return refusals;
  }
  const written = writeEach();
  await Promise.allSettled([read, written]);
  return { ...(await read), refusals: await written };
};

/**
 * The root of a new brick has no attribute with its times, so clients see those of the disk, which every new name changes. A brick keeps the
 * later ones of its own and these times, so a client's change meanwhile is not lost. Returns the problem, or null.
 */
async function pinTimes(root: OpenEntry, runCommand: RunCommand): Promise<string | null> {
  const written = writeAttribute(root, 'trusted.glusterfs.mdata', timesAttribute(root.stats), runCommand);
  return written.then(() => null, describeError);
}

/** Version 1, no flags, and the seconds and nanoseconds of each time. */
export function timesAttribute({
  ctimeNs,
  mtimeNs,
  atimeNs,
}: Pick<BigIntStats, `${'c' | 'm' | 'a'}timeNs`>): string {
  const numbers = [0n, ...[ctimeNs, mtimeNs, atimeNs].flatMap((ns) => [ns / 10n ** 9n, ns % 10n ** 9n])];
  return `01${numbers.map((number) => BigInt.asUintN(64, number).toString(16).padStart(16, '0')).join('')}`;
}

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
