// Deletes the directory of a brick whose volume was deleted. The volume's ID on it is the permission. That is removed only after all files,
// so an interrupted purge continues, and a directory with other data never matches.
import { dirname, join, relative } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { isWithin, type MountTable } from '../../../../shared/lib/mount-table.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { readFirstNames, syncPath, unlessMissing } from '../../../../shared/runtime/files.ts';
import { readBrickAttributes } from '../../brick/read-brick-attributes.ts';
import { readStore } from '../../gluster/read-store.ts';
import type { Applied, StepEdges, Verb } from '../verb.ts';

type Purge = StepOf<'purge-brick'>;

/** Other orders wait meanwhile. The next attempt deletes the rest. */
const timeoutMs = 120_000;

export const purgeBrick: Verb<'purge-brick'> = {
  async isDone(step, edges) {
    const mounts = await edges.readMounts();
    if (isUnmounted(step, mounts)) return false;
    if ((await unlessMissing(edges.filesystem.lstat(step.path))) === null) return true;
    return keepsDirectory(step, mounts, edges) && (await stateOf(step, edges)) === 'emptied';
  },

  async apply(step, edges) {
    const { server, path, volume, formerId } = step;
    const fail = (why: string): Applied => ({
      kind: 'failed',
      message: `cannot purge ${server}:${path}: ${why}`,
    });
    const mounts = await edges.readMounts();
    const why = (await whyMisplaced(step, mounts, edges)) ?? (await whyNeeded(step, mounts, edges));
    if (why !== null) return fail(why);
    const state = await stateOf(step, edges);
    if (state === 'other') return fail(`it does not show the ID of the deleted volume ${volume}`);
    if (state === 'former-brick') {
      try {
        const problem = await edges.runTask(
          'purge-brick',
          { brick: path, volumeId: formerId },
          { timeoutMs },
        );
        if (problem !== null) return fail(problem);
      } catch (error) {
        if (!(error instanceof MortarError)) throw error;
        const reason = error.code === 'command-timed-out' ? '' : ` (${error.message})`;
        return {
          kind: 'busy',
          message: `${path} is not empty yet${reason}; another purge continues with the rest`,
        };
      }
    }
    const isKept = keepsDirectory(step, mounts, edges);
    if (!isKept) await edges.filesystem.rmdir(path);
    await syncPath(edges.filesystem, isKept ? path : dirname(path));
    return { kind: 'applied', message: `purged ${path}` };
  },
};

function isUnmounted({ mountPoint }: Purge, mounts: MountTable): boolean {
  return mountPoint !== null && mounts.mountAt(mountPoint) === null;
}

function keepsDirectory({ path }: Purge, mounts: MountTable, edges: StepEdges): boolean {
  return mounts.mountAt(path) !== null || edges.slots().some((slot) => slot.path === path);
}

async function stateOf(
  { path, formerId }: Purge,
  edges: StepEdges,
): Promise<'former-brick' | 'emptied' | 'other'> {
  const attributes = await readBrickAttributes(path, edges.runCommand);
  if (attributes.kind !== 'read') return 'other';
  if (attributes.volumeId !== null) return attributes.volumeId === formerId ? 'former-brick' : 'other';
  return (await readFirstNames(edges.filesystem, path, 1)).length === 0 ? 'emptied' : 'other';
}

async function whyMisplaced(
  step: Purge,
  mounts: MountTable,
  { filesystem }: StepEdges,
): Promise<string | null> {
  const { path } = step;
  if (isUnmounted(step, mounts)) return `${step.mountPoint} is not mounted`;
  if ((await unlessMissing(filesystem.realpath(path))) !== path) return 'its path has a symbolic link';
  const other = mounts.visible.find(
    ({ mountPoint }) => mountPoint !== path && contains(path, mountPoint, mounts),
  );
  return other === undefined ? null : `the mount ${other.mountPoint} uses it: unmount that first`;
}

/** glusterd's files also list the bricks that are down or stopped. */
async function whyNeeded(
  { path, formerId }: Purge,
  mounts: MountTable,
  edges: StepEdges,
): Promise<string | null> {
  const { uuid, volumes, unread } = await readStore(edges, edges.storeDirectory);
  const [unknown] = unread.keys();
  if (unknown !== undefined) return `the bricks of ${unknown} cannot be read`;
  if (volumes.some(({ id }) => id === formerId)) return 'its volume still exists on this server';
  const bricks = volumes.flatMap((volume) => volume.bricks).filter(({ peer }) => peer === uuid);
  for (const used of [...bricks.map((brick) => brick.path), edges.storeDirectory, edges.stateDirectory]) {
    const real = (await unlessMissing(edges.filesystem.realpath(used))) ?? used;
    if (isWithin(used, path) || contains(path, real, mounts) || contains(real, path, mounts))
      return `it overlaps ${used}, which is in use`;
  }
  return null;
}

/** Whether `inner` is `outer` or below it, by their paths or through a bind mount. */
function contains(outer: string, inner: string, mounts: MountTable): boolean {
  const onDevice = (path: string): string => {
    const { deviceNumber, root, mountPoint } = mounts.mountOf(path);
    return join(deviceNumber, root, relative(mountPoint, path), '.');
  };
  return isWithin(inner, outer) || isWithin(onDevice(inner), onDevice(outer));
}
