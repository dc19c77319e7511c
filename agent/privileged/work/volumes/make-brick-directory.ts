// Creates the directory of a new brick, always below its mount point. If the disk is not mounted, the brick is then missing instead of
// filling the root filesystem, which needs a root slot. Other users may have changed the path, so every part of it must be a real directory
// that only root can change.

import { dirname } from 'node:path';
import { isReadOnly, isWithin, type MountTable } from '../../../../shared/lib/mount-table.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { syncPath, unlessMissing } from '../../../../shared/runtime/files.ts';
import type { FileStats, Filesystem } from '../../../../shared/runtime/filesystem.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';
import { lookAtLeaf, removeMarked } from './brick-leaf.ts';
import { isOfferedOnRoot } from './root-brick.ts';

type MakeBrickDirectory = StepOf<'make-brick-directory'>;

export const makeBrickDirectory: Verb<'make-brick-directory'> = {
  async isDone(step, edges) {
    const walk = await walkTo(step, edges);
    return walk.reason === null && (await lookAtLeaf(step.path, edges)).kind === 'empty';
  },

  async apply(step, edges): Promise<Applied> {
    const walk = await walkTo(step, edges);
    if (walk.reason !== null) return refused(walk.reason);
    const leaf = await lookAtLeaf(step.path, edges);
    if (leaf.kind === 'in-use') return refused(leaf.sentence);
    try {
      if (leaf.kind === 'marked') await removeMarked(step.path, edges);
      const missing = leaf.kind === 'marked' ? [step.path] : walk.missing;
      for (const path of missing) await makeDirectory(path, edges.filesystem);
    } catch (error) {
      return { kind: 'failed', message: error instanceof Error ? error.message : String(error) };
    }
    return { kind: 'applied', message: `created ${step.path}` };
  },
};

interface Walk {
  /** Why no directory may be created there, or null. */
  reason: string | null;
  /** The missing directories, outermost first. */
  missing: string[];
}

async function walkTo(step: MakeBrickDirectory, edges: StepEdges): Promise<Walk> {
  const mounts = await edges.readMounts();
  const reason = await mountProblem(step, mounts, edges);
  return reason === null ? walkFrom(step, edges.filesystem) : { reason, missing: [] };
}

async function mountProblem(
  step: MakeBrickDirectory,
  mounts: MountTable,
  edges: StepEdges,
): Promise<string | null> {
  const { mountPoint, path } = step;
  const mount = mounts.mountAt(mountPoint);
  if (!mount) return `nothing is mounted on ${mountPoint}`;
  const isOffered = mountPoint === '/' && (await isOfferedOnRoot(path, edges));
  if (mount.deviceNumber === mounts.mountAt('/')?.deviceNumber && !isOffered) {
    return `${path} is on the root filesystem, and not in the root_slot of this server`;
  }
  if (isReadOnly(mount)) return `${mountPoint} is mounted read-only`;
  if (path === mountPoint || !isWithin(path, mountPoint)) return `${path} is not below ${mountPoint}`;
  const between = mounts.visible.find(
    ({ mountPoint: other }) => other !== mountPoint && isWithin(path, other) && isWithin(other, mountPoint),
  );
  return between ? `${between.mountPoint} is a mount of its own between ${mountPoint} and ${path}` : null;
}

/** Checks every existing directory from the mount point to the leaf. */
async function walkFrom(step: MakeBrickDirectory, filesystem: Filesystem): Promise<Walk> {
  const missing: string[] = [];
  // Not compared with the device number in the mount table: on btrfs each subvolume has its own number, which the table does not show.
  const { dev } = await filesystem.lstat(step.mountPoint);
  if (step.mountPoint !== '/' && dev === (await filesystem.lstat('/')).dev) {
    return {
      reason: `${step.mountPoint} leads to the root filesystem, although a mount is listed there`,
      missing,
    };
  }
  for (const path of partsBetween(step.mountPoint, step.path)) {
    const found = missing.length > 0 ? null : await unlessMissing(filesystem.lstat(path));
    if (!found) {
      missing.push(path);
      continue;
    }
    const reason = whyNotTrusted(path, found, dev) ?? (await whyPartOfBrick(path, step.path, filesystem));
    if (reason) return { reason, missing: [] };
  }
  return { reason: null, missing };
}

function partsBetween(mountPoint: string, leaf: string): string[] {
  const parts = [leaf];
  while (parts[0] !== undefined && parts[0] !== mountPoint) parts.unshift(dirname(parts[0]));
  return parts;
}

function whyNotTrusted(path: string, found: FileStats, device: number): string | null {
  if (found.isSymbolicLink()) return `${path} is a symbolic link`;
  if (!found.isDirectory()) return `${path} is not a directory`;
  if (found.dev !== device) return `${path} is on another filesystem than its mount point`;
  if (found.uid !== process.getuid?.() || (found.mode & 0o022) !== 0) {
    return `${path} can be changed by other users than root; it must belong to root with mode 0755`;
  }
  return null;
}

/** Whether a directory above the leaf is itself a brick; only Gluster may write into a brick. */
async function whyPartOfBrick(path: string, leaf: string, filesystem: Filesystem): Promise<string | null> {
  if (path === leaf || !(await unlessMissing(filesystem.lstat(`${path}/.glusterfs`)))) return null;
  return `${path} is a brick; a brick cannot be inside another one`;
}

/**
 * Creates one directory; resolves when it is stored durably. The mode relies on the process's umask of 022, because a crash could prevent a
 * later chmod.
 */
async function makeDirectory(path: string, filesystem: Filesystem): Promise<void> {
  await filesystem.mkdir(path, { mode: 0o755 });
  // The directory's entry is in its parent. Without this sync, a power failure could remove it after success was reported.
  await syncPath(filesystem, dirname(path));
}
