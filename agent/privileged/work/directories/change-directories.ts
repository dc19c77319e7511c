// The reader's tasks that change directories through a mount, so that all bricks get the change. They are named by gfid, which a client can
// neither rename nor replace by a link. Each task throws unless all its directories were changed or no longer exist.

import { randomInt } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { chmod, chown, lstat } from 'node:fs/promises';
import { MortarError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { mapAtMost } from '../../../../shared/runtime/map-at-most.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { asClientsSet, attribute, rootAttributes } from '../../brick/attributes.ts';
import { withEntry } from '../../brick/entries/open-entry.ts';
import type { Attributes } from '../../brick/entry.ts';
import { asUuid, rootGfid } from '../../brick/handles.ts';
import { setAttribute } from '../../brick/system-calls.ts';
import { openTree } from '../../brick/tree.ts';
import { subvolumesIn } from '../../gluster/parse-client-graph.ts';
import { asGluster, type MountSpec, withMount } from '../../mount/mount.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import type { Family, OwnBrick, Recorded } from './directory.ts';
import { openOwnBrick } from './read-directories.ts';

interface Change<Item> {
  readonly volume: string;
  readonly items: readonly Item[];
}

interface Stored {
  readonly volume: string;
  readonly storeDirectory: string;
}

const lifeMs = 30 * minuteMs;
const wholeLayout = '000000010000000000000000ffffffff';
const fixLayout = ['-n', 'distribute.fix.layout', '-v', 'yes'];
const isGone = /: (No such file or directory|Stale file handle)$/;

/** Without a layout, the root is always reset if its owner or mode differs from that of the new bricks. */
export function markRoot({ volume }: { readonly volume: string }): Promise<void> {
  return onVolume(volume, async (root) => {
    expectSingle(root, volume);
    await setOnAll(['-n', attribute.layout, '-v', `0x${wholeLayout}`], [root]);
  });
}

/** Adds the mark that GlusterFS omits while a volume has one subvolume. */
export function markDirectories({ volume, items }: Change<string>): Promise<void> {
  return onVolume(volume, (root) =>
    inParallel(root, items, (paths) => {
      expectSingle(root, volume);
      return setOnAll(['-n', attribute.layoutMark, '-v', '0x00000000'], paths);
    }),
  );
}

/** Looks the directories up, which creates them on new bricks. */
export function visitDirectories({ volume, items }: Change<string>): Promise<void> {
  return onVolume(volume, (root) => visit(root, items));
}

/** Gives directories a layout with all subvolumes, weighted by their sizes. Their subdirectories must have been visited. */
export function fixLayouts({ volume, items }: Change<string>): Promise<void> {
  return onVolume(volume, (root) => inParallel(root, items, (paths) => setOnAll(fixLayout, paths)));
}

/** Visits a directory and its subdirectories, and then fixes its layout, unless a client has deleted one of them. */
export function fixFamilies({ volume, items }: Change<Family>): Promise<void> {
  return onVolume(volume, async (root) => {
    for (const family of items)
      if (await visit(root, family)) await setOnAll(fixLayout, [pathOf(root, family[0])]);
  });
}

/** Gives the directories their recorded owner and mode. It needs a unit. */
export function putBack({ volume, items }: Change<Recorded>): Promise<void> {
  return onVolume(volume, async (root) => {
    for (const { gfid, uid, gid, mode } of items)
      await withEntry(root, `.gfid/${gfid}`, async ({ stats, pinned }) => {
        if (!stats.isDirectory()) return;
        await chown(pinned, uid, gid);
        await chmod(pinned, mode);
      }).catch(unlessDeleted);
  });
}

/**
 * A directory with the commit hash of the root has all files where its layout says. With a new one, clients search all subvolumes even if
 * cluster.lookup-optimize is turned on again. A mount of the whole volume refuses the attribute.
 */
export async function renewCommitHash({ volume, storeDirectory }: Stored): Promise<void> {
  const graph = await readGraph(volume, { filesystem: systemFilesystem, storeDirectory });
  // 0 and 1 are the values of directories before any rebalance.
  const hash = Buffer.from(`${randomInt(2, 2 ** 31)}\0`).toString('hex');
  for (const part of subvolumesIn(graph))
    await withMount(
      { source: { volfile: graph.path, part }, options: ['--client-pid=-3'] },
      runCommand,
      async ({ root }) => setOnRoot(root, [[attribute.commitHash, hash]]),
    );
}

/**
 * Gives new subvolumes the ACLs, quota limits and user attributes of the volume's root. GlusterFS copies them only for other directories.
 * Without them, the new bricks refuse some users and ignore the quota. `brick` must be an old one.
 */
export async function copyRootAttributes({
  volume,
  storeDirectory,
  ...brick
}: Stored & OwnBrick): Promise<void> {
  const tree = openOwnBrick(brick);
  const wanted = { attributes: rootAttributes, isWhole: true };
  const read = (): Attributes => tree.at('.', wanted, ({ attributes }) => attributes) ?? {};
  // Most volumes have none, and need no mount.
  if (Object.keys(read()).length === 0) return;
  const [, times = '0'] =
    /^quota-version=(\d+)$/m.exec(readFileSync(`${storeDirectory}/vols/${volume}/info`, 'utf8')) ?? [];
  const spec: MountSpec = { source: { volume }, options: [asGluster, '--acl'], bricks: 'awaited' };
  await withMount(spec, runCommand, async ({ root, missed }) => {
    setOnRoot(root, asClientsSet(read(), times));
    // A change also succeeds if it misses bricks.
    if (missed.length > 0) throw new MortarError('command-failed', 'the mount has not reached all bricks');
  });
}

function onVolume(volume: string, change: (root: string) => Promise<unknown>): Promise<void> {
  const spec: MountSpec = {
    source: { volume },
    options: [asGluster, '--aux-gfid-mount'],
    bricks: 'awaited',
    lifeMs,
  };
  return withMount(spec, runCommand, async ({ root }) => {
    const states = readFileSync(`${distributeOf(root, volume)}/private`, 'utf8').match(
      /^subvolume_status.*/gm,
    );
    if (states === null || states.some((state) => state.endsWith('= 0')))
      throw new MortarError('command-failed', 'the mount has not reached all subvolumes');
    await change(root);
    // After the end of the mount, every directory seems to be deleted.
    await lstat(root);
  });
}

/** With a second subvolume, which an operator may add at any time, both would get the marks. */
function expectSingle(root: string, volume: string): void {
  if (existsSync(`${distributeOf(root, volume)}/subvolumes/1`))
    throw new MortarError('conflict', 'it was expanded meanwhile');
}

function distributeOf(root: string, volume: string): string {
  return `${root}/.meta/graphs/active/${volume}-dht`;
}

function pathOf(root: string, gfid: string): string {
  return gfid === asUuid(rootGfid) ? root : `${root}/.gfid/${gfid}`;
}

/** One at a time, because two lookups at once cause the damage. Returns whether all exist. */
async function visit(root: string, gfids: readonly string[]): Promise<boolean> {
  let areAllThere = true;
  for (const gfid of gfids)
    if ((await lstat(pathOf(root, gfid)).catch(unlessDeleted)) === null) areAllThere = false;
  return areAllThere;
}

function unlessDeleted(error: unknown): null {
  if (['ENOENT', 'ESTALE'].includes(systemCodeOf(error) ?? '')) return null;
  throw error;
}

function inParallel(
  root: string,
  gfids: readonly string[],
  change: (paths: string[]) => Promise<void>,
): Promise<unknown> {
  const batches = Map.groupBy(
    gfids.map((gfid) => pathOf(root, gfid)),
    (_, at) => Math.floor(at / 50),
  );
  return mapAtMost(4, [...batches.values()], change);
}

/** With a program, because the reader makes only one call at a time. */
async function setOnAll(words: readonly string[], paths: readonly string[]): Promise<void> {
  const args = [...words, '-h', ...paths];
  const { code, stderr } = await runCommand({
    file: 'setfattr',
    args,
    timeoutMs: lifeMs,
    maxOutputBytes: 64 * 1024,
  });
  const problem = stderr.split('\n').find((line) => line !== '' && !isGone.test(line));
  if (problem !== undefined || code === null)
    throw new MortarError('command-failed', problem ?? 'setfattr was stopped');
}

function setOnRoot(root: string, attributes: readonly (readonly [name: string, hex: string])[]): void {
  openTree(root).at('.', {}, (_, file) => {
    for (const [name, hex] of attributes) setAttribute(file, name, hex);
  });
}
