// Searches an evacuated brick for remaining files, on its own server: files that were open, failed to move, or were written directly to the
// brick. DHT link files (mode ---------T, no content) and old copies of moved files do not count. Changes nothing.

import { isWithin } from '../../../../shared/lib/mount-table.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import { readBrickAttributes } from '../../brick/read-brick-attributes.ts';
import { findMissingDisk } from '../../disks/missing-disks.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';
import { allMoved, findUnmoved } from './find-unmoved.ts';

/** An idle disk allows about 100,000 directories per second. A timeout is reported, and the search is retried. */
const limits = { timeoutMs: 600_000, maxOutputBytes: 64 * 1024 };
const maxPathChars = 1_000;
/** `find` gets to this file, and prints it, only after it has searched the whole brick in vain. No output is not enough to allow a commit. */
export const endOfSearch = '/dev/null';

export const checkEmptied: Verb<'check-emptied'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges): Promise<Applied> {
    const why = await whyNotLook(step, edges);
    if (why !== null) return refused(why);
    const store = `${step.path}/.glusterfs`;
    const isFile = ['(', '-type', 'd', '-o', '-type', 'f', '-perm', '1000', '-size', '0', ')'];
    const args = [step.path, endOfSearch, '-path', store, '-prune', '-o', '!', ...isFile, '-print', '-quit'];
    const result = await edges.runCommand({ file: '/usr/bin/find', args, ...limits });
    if (result.isTimedOut)
      return { kind: 'unknown', message: `checking ${step.path} took longer than 10 min` };
    if (result.code !== 0) {
      return { kind: 'busy', message: `${step.path} cannot be read: ${result.stderr.trim().slice(0, 500)}` };
    }
    const first = result.stdout.trim();
    if (first === '') return { kind: 'unknown', message: `the search of ${step.path} did not finish` };
    if (first === endOfSearch) return { kind: 'begun', message: `no files are left on ${step.path}` };
    return checkOldCopies(step, first, result.durationMs, edges);
  },
};

/** This search needs a mount, so it only runs if the first one has found a file. Both share the time limit. */
async function checkOldCopies(
  step: StepOf<'check-emptied'>,
  first: string,
  spentMs: number,
  edges: StepEdges,
): Promise<Applied> {
  const timeoutMs = Math.max(1, Math.ceil(limits.timeoutMs - spentMs));
  const { ok, stdout, said } = await findUnmoved(step, { ...limits, timeoutMs }, edges);
  const example = first.slice(0, maxPathChars);
  if (ok && stdout === allMoved)
    return { kind: 'begun', message: `only old copies of moved files are left, such as ${example}` };
  if (ok && stdout.startsWith('/'))
    return { kind: 'failed', message: describeLeft(step, step.path + stdout) };
  const message = `cannot check whether ${example} has moved: ${said || 'the search did not finish'}`;
  return {
    kind: 'unknown',
    message: step.isRemoved ? `${message}. Do not wipe the removed bricks` : message,
  };
}

function describeLeft({ server, volume, isRemoved }: StepOf<'check-emptied'>, path: string): string {
  const file = path.slice(0, maxPathChars);
  return isRemoved
    ? `the bricks were removed, but still have files that ${volume} lacks, such as ${server}:${file}. Do not wipe them. To copy the files back, follow "Files on removed bricks" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host`
    : `a file has not moved: ${file}`;
}

/** An unmounted disk looks empty too. A removed brick keeps the ID of its volume. */
async function whyNotLook(
  { volume, volumeId, path, isRemoved }: StepOf<'check-emptied'>,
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
  return (await unlessMissing(edges.filesystem.lstat(`${path}/.glusterfs/indices`))) !== null;
}
