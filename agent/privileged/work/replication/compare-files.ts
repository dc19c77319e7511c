// The reader's task that compares files of a brick with their copies in the other cluster, because GlusterFS can report a working session
// while files arrive empty. A file has the same GFID in both volumes.

import { randomInt } from 'node:crypto';
import { closeSync, constants, fstatSync, lstatSync, openSync, readFileSync, readSync } from 'node:fs';
import { mostDiffering, type ReplicaCheck } from '../../../../shared/model/report/replication.ts';
import { ipv6MountOption } from '../../../../shared/model/volume/ipv6.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { type Entry, isFile } from '../../brick/entry.ts';
import { gfidLink, handleStore, isPrefix } from '../../brick/handles.ts';
import { bookkeepingPaths } from '../../brick/own-entries.ts';
import { attributeOf } from '../../brick/system-calls.ts';
import { openTree, type Tree } from '../../brick/tree.ts';
import { openMounts } from '../../mount/mount.ts';

export interface Comparison extends Omit<ReplicaCheck, 'at'> {
  /** The GFIDs of the differing files. */
  readonly gfids: readonly string[];
}

export interface FilesToCompare {
  readonly brick: string;
  readonly volume: string;
  readonly other: { readonly host: string; readonly volume: string };
  /** All changes until this time are copied, in ms since 1970. Files that were changed later are left out. */
  readonly syncedAt: number;
  /** The copies just before this time may not have been on the disks yet when the other cluster lost power. */
  readonly newestAt: number;
  /** The GFIDs of files to compare first. The newest copies follow, and then a random sample. */
  readonly again: readonly string[];
}

/** The number of files in one comparison. */
const sampleSize = 16;
/** The part of a large file that is compared, besides its size. */
const comparedBytes = 4 * 1024 * 1024;
const options = ['--read-only', '--aux-gfid-mount'];

export async function compareFiles(files: FilesToCompare): Promise<Comparison> {
  await using mounts = openMounts(runCommand);
  const here = await mounts.add({ source: { volume: files.volume }, options, bricks: 'ignored' });
  const remote = { source: files.other, options, bricks: 'ignored' } as const;
  // The other cluster may have only IPv6 addresses.
  const there = await mounts
    .add(remote)
    .catch(() => mounts.add({ ...remote, options: [...options, `--${ipv6MountOption}`] }));
  return compareMounted(files, here.root, there.root, (gfid) => pathIn(here.root, gfid));
}

export function compareMounted(
  files: FilesToCompare,
  here: string,
  there: string,
  nameOf: (gfid: string) => string,
): Comparison {
  const tree = openTree(files.brick);
  const differing: { gfid: string; name: string }[] = [];
  let same = 0;
  for (const gfid of sampleOf(tree, files)) {
    const own = readStart(`${here}/.gfid/${gfid}`);
    if (own === null) continue;
    if (readStart(`${there}/.gfid/${gfid}`)?.equals(own)) same += 1;
    else if (isSettledAt(tree, gfid, files)) differing.push({ gfid, name: nameOf(gfid) });
  }
  // After the end of a mount, every file is missing.
  for (const root of [here, there]) lstatSync(root);
  // The files in the trash of GlusterFS are not copied.
  const counted = differing.filter(({ name }) => !name.startsWith('/.trashcan/'));
  const known = counted.slice(0, mostDiffering);
  return {
    files: same + counted.length,
    differing: known.map(({ name }) => name),
    gfids: known.map(({ gfid }) => gfid),
    problem: null,
  };
}

function sampleOf(tree: Tree, files: FilesToCompare): string[] {
  const first = [...files.again, ...changedBefore(tree, files.newestAt)];
  const sample = new Set(first.filter((gfid) => isSettledAt(tree, gfid, files)));
  const prefixes = [...tree.names(handleStore)].filter(isPrefix);
  while (sample.size < sampleSize && prefixes.length > 0) {
    const [prefix] = prefixes.splice(randomInt(prefixes.length), 1);
    let taken = 0;
    for (const entry of tree.walk({ top: `${handleStore}/${prefix}` })) {
      if (!isSettled(entry, files)) continue;
      sample.add(entry.name);
      if (++taken === 4) break;
    }
  }
  return [...sample].slice(0, sampleSize);
}

/** Files that changed in the minute before `at`, from the lists of changes, one for each 15 seconds. */
function changedBefore(tree: Tree, at: number): string[] {
  const day = `${bookkeepingPaths.changelogs}/${new Date(at).toISOString().slice(0, 10).replaceAll('-', '/')}`;
  const lists = [...tree.names(day)].filter((name) => Number(name.split('.')[1]) <= at / 1_000 + 1);
  return lists
    .sort()
    .slice(-4)
    .flatMap(
      (name) =>
        readFileSync(`${tree.root}/${day}/${name}`, 'latin1').match(/(?<=^D|[\0\n]D)[0-9a-f-]{36}(?=\0)/g) ??
        [],
    )
    .slice(-8);
}

function isSettledAt(tree: Tree, gfid: string, files: FilesToCompare): boolean {
  return tree.at(gfidLink(gfid), {}, (entry) => isSettled(entry, files)) === true;
}

function isSettled(entry: Entry, { syncedAt }: FilesToCompare): boolean {
  const { links, size, ctimeMs } = entry.status;
  return isFile(entry) && links > 1 && size > 0 && ctimeMs <= syncedAt;
}

/** The size of a file, followed by its first bytes. Null if it cannot be read. */
function readStart(path: string): Buffer | null {
  let file: number | undefined;
  try {
    file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
    const { size } = fstatSync(file);
    const bytes = Buffer.alloc(Math.min(size, comparedBytes));
    for (let done = 0, count = 1; count > 0 && done < bytes.length; done += count)
      count = readSync(file, bytes, done, bytes.length - done, done);
    return Buffer.concat([Buffer.from(`${size}:`), bytes]);
  } catch {
    return null;
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

function pathIn(root: string, gfid: string): string {
  try {
    const hex = attributeOf(`${root}/.gfid/${gfid}`, 'glusterfs.gfidtopath') ?? '';
    return (
      Buffer.from(hex, 'hex')
        .toString()
        .split(/[\0\n]/, 1)
        .join()
        .slice(0, 1024) || gfid
    );
  } catch {
    return gfid;
  }
}
