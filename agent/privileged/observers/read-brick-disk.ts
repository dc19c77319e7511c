// Reads what the directories of a brick show. Each read can hang on a failed disk, so the caller must limit the time.
import { join } from 'node:path';
import { systemCodeOf } from '../../../shared/lib/errors.ts';
import type { MountTable } from '../../../shared/lib/mount-table.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { type DeletedFiles, estimateFiles } from '../../../shared/model/report/brick.ts';
import type { DamagedFile } from '../../../shared/model/report/damaged-files.ts';
import { readFirstNames } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import { handleStore } from '../brick/handles.ts';
import { isOwnName } from '../brick/own-entries.ts';
import { readDeletedFiles } from '../brick/read-deleted-files.ts';
import type { HealIndex } from '../brick/read-heal-index.ts';
import { readCorruptFiles } from '../brick/read-quarantine.ts';
import type { HostEdges } from '../host/host-edges.ts';
import type { Held } from './count-held.ts';

/** A volume without files still has some directories of GlusterFS. */
const leastFiles = 8;

export interface DiskEdges extends Pick<HostEdges, 'filesystem'> {
  readHealIndex(path: string): Promise<HealIndex | null>;
  /** Estimates the number of files on the brick at a path (`count-held.ts`). */
  countHeld(path: string): Promise<Held | null>;
}

/** Null stands for an unknown value. */
interface BrickDisk {
  readonly mountPoint: AbsolutePath | null;
  readonly healIndex: HealIndex | null;
  readonly held: number[] | null;
  readonly directories?: number;
  readonly isBlank: boolean;
  readonly hasEntries: boolean;
  readonly hasShards: boolean;
  readonly isRootEmpty: boolean | null;
  readonly isRootLocked: boolean | null;
  readonly corruptFiles: DamagedFile[] | null;
  readonly deletedFiles: DeletedFiles | null;
}

export async function readBrickDisk(
  path: string,
  mounts: MountTable,
  { filesystem, readHealIndex, countHeld }: DiskEdges,
): Promise<BrickDisk> {
  const mountPoint = await mountPointOf(path, mounts, filesystem);
  const healIndex = await readHealIndex(path);
  const { held = null, directories } = (await countHeld(path)) ?? {};
  const hasFiles = estimateFiles(held ?? []) >= leastFiles;
  return {
    mountPoint,
    healIndex,
    held,
    ...(directories !== undefined && { directories }),
    isBlank: await isBlank(path, filesystem),
    hasEntries: await hasEntries(path, filesystem).catch(() => false),
    hasShards: await hasShards(path, filesystem).catch(() => false),
    isRootEmpty: hasFiles ? await isRootEmpty(path, filesystem).catch(() => null) : null,
    isRootLocked: await isRootLocked(path, filesystem).catch(() => null),
    corruptFiles: await readCorruptFiles(path, filesystem).catch(() => null),
    deletedFiles: await readDeletedFiles(path, filesystem).catch(() => null),
  };
}

/** `rm -r *` spares hidden entries. So the links in .glusterfs remain, and the brick seems to have all files. */
async function isRootEmpty(path: string, filesystem: Filesystem): Promise<boolean> {
  for await (const { name } of await filesystem.opendir(path))
    if (!name.startsWith('.') && name !== 'lost+found') return false;
  return true;
}

async function hasEntries(path: string, filesystem: Filesystem): Promise<boolean> {
  for await (const { name } of await filesystem.opendir(path)) if (!isOwnName(name)) return true;
  return false;
}

/** Beside the shards, their directory has only .remove_me. */
async function hasShards(path: string, filesystem: Filesystem): Promise<boolean> {
  const names = await readFirstNames(filesystem, join(path, '.shard'), 2);
  return names.some((name) => /^[\da-f-]{36}\.\d+$/.test(name));
}

async function isRootLocked(path: string, filesystem: Filesystem): Promise<boolean> {
  return ((await filesystem.lstat(path)).mode & 0o777) === 0;
}

/** True only if the directory exists without a gfid store; a read error proves nothing. */
async function isBlank(path: string, filesystem: Filesystem): Promise<boolean> {
  const isThere = (file: string) =>
    filesystem.lstat(file).then(
      () => true,
      (error) => (systemCodeOf(error) === 'ENOENT' ? false : null),
    );
  return (await isThere(join(path, handleStore))) === false && (await isThere(path)) === true;
}

/** Null if the path does not exist, which is the case for a brick on an unmounted disk. */
async function mountPointOf(
  path: string,
  mounts: MountTable,
  filesystem: Filesystem,
): Promise<AbsolutePath | null> {
  const real = await filesystem.realpath(path).catch(() => null);
  return real === null ? null : (mounts.mountOf(real).mountPoint as AbsolutePath);
}
