// The reader's task that uses an expanded volume through new mounts. The test file is written through a mount of the new subvolume alone.
// That one has no translator for times, so the times that users see stay the same, and old bricks, which may be full, are not touched.
import { randomBytes } from 'node:crypto';
import { lstatSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { describeError, MortarError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { attribute, timeOfNs, timesAttribute } from '../../brick/attributes.ts';
import { setAttribute } from '../../brick/system-calls.ts';
import { openTree } from '../../brick/tree.ts';
import { subvolumesIn } from '../../gluster/parse-client-graph.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { withMounts } from '../../mount/fresh-mounts.ts';
import { partsAt, readGraph } from '../../mount/volume-graph.ts';
import { readSample, type Sample } from './read-sample.ts';

/** Answers of a brick that works. */
const refusalCodes: readonly string[] = ['ENOSPC', 'EDQUOT', 'EROFS', 'EACCES', 'EPERM'];

/** No listing looks up its entries, and each lookup reaches the bricks. */
const forSample = ['--use-readdirp=no', '--xlator-option=*-md-cache.md-cache-timeout=0'];

export interface Trial extends Sample {
  /** For each subvolume that was tried: null if it has stored the file, else its refusal. */
  readonly refusals: readonly (string | null)[];
}

interface TrialInput {
  readonly volume: VolumeInfo;
  /** It writes to the subvolumes of the bricks from this position on. */
  readonly writesFrom: number;
  readonly storeDirectory: string;
}

/** Throws if a mount fails, or misses a brick. */
export async function tryVolume({ volume, writesFrom, storeDirectory }: TrialInput): Promise<Trial> {
  const graph = await readGraph(volume.name, { filesystem: systemFilesystem, storeDirectory }, volume);
  const mounting = { graph, runCommand };
  const read = withMounts(
    mounting,
    async ({ rootOf }) =>
      readSample(...(await Promise.all([rootOf(graph.top), rootOf(partsAt(graph, 0).subvolume)]))),
    forSample,
  );
  async function writeEach(): Promise<(string | null)[]> {
    const refusals = [];
    for (const part of subvolumesIn({ bricks: graph.bricks.slice(writesFrom) })) {
      const refusal = await withMounts(mounting, async ({ rootOf }) => {
        const root = await rootOf(part);
        // The sample must not include the test file.
        await read;
        return pinTimes(root) ?? writeTestFile(`${root}/.mortar-proof-${volume.id}`);
      });
      refusals.push(refusal);
    }
    return refusals;
  }
  const written = writeEach();
  await Promise.allSettled([read, written]);
  return { ...(await read), refusals: await written };
}

/**
 * The root of a new brick has no attribute with its times, so clients see those of the disk, which every new name changes. A brick keeps the
 * later ones of its own and these times, so a client's change meanwhile is not lost. Returns the problem, or null.
 */
function pinTimes(root: string): string | null {
  const { ctimeNs, mtimeNs, atimeNs } = lstatSync(root, { bigint: true });
  const times = timesAttribute({
    ctime: timeOfNs(ctimeNs),
    mtime: timeOfNs(mtimeNs),
    atime: timeOfNs(atimeNs),
  });
  try {
    openTree(root).at('.', {}, (_, file) => setAttribute(file, attribute.times, times));
    return null;
  } catch (error) {
    return describeError(error);
  }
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
