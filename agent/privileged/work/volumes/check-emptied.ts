// Searches an evacuated brick for remaining files, on its own server: files that were open, failed to move, or were written directly to the
// brick. DHT link files (mode ---------T, no content) and old copies of moved files do not count. Changes nothing.

import { MortarError } from '../../../../shared/lib/errors.ts';
import { isWithin } from '../../../../shared/lib/mount-table.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import { attribute, gfidOnMountIn } from '../../brick/attributes.ts';
import type { Described } from '../../brick/describe-entries.ts';
import { bookkeepingPaths } from '../../brick/own-entries.ts';
import { readBrickAttributes } from '../../brick/read-brick-attributes.ts';
import { findMissingDisk } from '../../disks/missing-disks.ts';
import { subvolumesIn } from '../../gluster/parse-client-graph.ts';
import { withMount } from '../../mount/mount.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';
import type { LeftFiles } from './leaving-brick.ts';

type Check = StepOf<'check-emptied'>;

/** For the search and its mounts together. A timeout is reported, and the search is retried. */
const timeoutMs = 10 * minuteMs;
const maxOutputBytes = 32 * 1024 ** 2;
const maxPathChars = 1_000;
const stickyBit = 0o1000;

export const checkEmptied: Verb<'check-emptied'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges): Promise<Applied> {
    const why = await whyNotLook(step, edges);
    return why === null ? searchBrick(step, edges) : refused(why);
  },
};

/** Only mounts if it has found files that may be old copies. */
export async function searchBrick(step: Check, edges: StepEdges): Promise<Applied> {
  const { path, volumeId } = step;
  const endsAt = edges.clock.elapsed() + timeoutMs;
  let left: LeftFiles;
  try {
    left = await edges.runTask('find-left', { brick: path, volumeId }, { timeoutMs, maxOutputBytes });
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    return error.code === 'command-timed-out'
      ? { kind: 'unknown', message: `checking ${path} took longer than 10 min` }
      : { kind: 'busy', message: `${path} cannot be read: ${error.message}` };
  }
  if (left.unmoved !== null) return failedAt(left.unmoved, step);
  const [first] = left.doubtful;
  if (first === undefined) return { kind: 'begun', message: `no files are left on ${path}` };

  const example = shownPath(first.path, step);
  try {
    const [lacking] = await findLacking(left.doubtful, step, endsAt, edges);
    if (lacking !== undefined) return failedAt(lacking.path, step);
    return { kind: 'begun', message: `only old copies of moved files are left, such as ${example}` };
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    const warning = step.isRemoved ? '. Do not wipe the removed bricks' : '';
    return {
      kind: 'unknown',
      message: `cannot check whether ${example} has moved: ${error.message}${warning}`,
    };
  }
}

/**
 * Those of `doubtful` that no subvolume which stays has. The others are old copies: GlusterFS deletes these last, and if its process dies
 * before that, no later removal does it. Throws MortarError if a subvolume cannot be read.
 */
async function findLacking(
  doubtful: LeftFiles['doubtful'],
  { volume, isRemoved }: Check,
  endsAt: number,
  edges: StepEdges,
): Promise<LeftFiles['doubtful']> {
  const graph = await readGraph(volume, edges);
  // Before the commit, this brick would vouch for its own files unless the graph shows that it leaves.
  const isKnown = isRemoved || graph.bricks.some(({ isLeaving }) => isLeaving);
  const bricks = graph.bricks.filter(({ isLeaving }) => isKnown && !isLeaving);
  let lacking = doubtful;
  for (const part of subvolumesIn({ bricks })) {
    if (lacking.length === 0) break;
    const limits = { timeoutMs: Math.max(1, Math.ceil(endsAt - edges.clock.elapsed())), maxOutputBytes };
    const query = { places: lacking.map(({ path }) => path), attributes: [attribute.gfidOnMount] };
    const found = await withMount(
      { source: { volfile: graph.path, part }, options: ['--fuse-mountopts=ro'], bricks: 'ignored' },
      edges.runCommand,
      ({ root }) => edges.runTask('describe', { brick: root, ...query }, limits),
    );
    lacking = lacking.filter(({ gfid }, at) => !isNewCopy(found[at], gfid));
  }
  return lacking;
}

/** A new copy has the sticky bit until it is complete. */
function isNewCopy(entry: Described | null | undefined, gfid: string): boolean {
  return entry != null && gfidOnMountIn(entry.attributes) === gfid && (entry.status.mode & stickyBit) === 0;
}

function shownPath(file: string, { path }: Check): string {
  return `${path}/${file}`.slice(0, maxPathChars);
}

function failedAt(path: string, step: Check): Applied {
  const { server, volume, isRemoved } = step;
  const file = shownPath(path, step);
  const message = isRemoved
    ? `the bricks were removed, but still have files that ${volume} lacks, such as ${server}:${file}. Do not wipe them. To copy the files back, follow "Files on removed bricks" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host`
    : `a file has not moved: ${file}`;
  return { kind: 'failed', message };
}

/** An unmounted disk looks empty too. A removed brick keeps the ID of its volume. */
async function whyNotLook(
  { volume, volumeId, path, isRemoved }: Check,
  edges: StepEdges,
): Promise<string | null> {
  const { gluster, readMounts, runCommand } = edges;
  if (!isRemoved) {
    const found = await gluster.readVolume(volume);
    if (found?.id !== volumeId || !found.bricks.some((brick) => brick.path === path))
      return `${path} is not a brick of ${volume}`;
  }
  const table = await readMounts();
  const mount = table.visible.find(({ mountPoint }) => mountPoint !== '/' && isWithin(path, mountPoint));
  // The mount may be that of a directory above the mount point.
  const attributes = await readBrickAttributes(path, runCommand);
  if (attributes.kind !== 'read') return `the volume ID of ${path} cannot be read`;
  const isThere =
    attributes.volumeId === volumeId && (mount !== undefined || (await isRootBrick(path, edges)));
  return isThere ? null : `the disk of ${path} is not mounted`;
}

/** `start force` also writes the ID below an unmounted disk that is listed nowhere, but only a brick that has run has indices. */
async function isRootBrick(path: string, edges: StepEdges): Promise<boolean> {
  if ((await findMissingDisk(path, edges)) !== null) return false;
  return (await unlessMissing(edges.filesystem.lstat(`${path}/${bookkeepingPaths.indices}`))) !== null;
}
