// Makes up for a hold that has failed, so that GlusterFS creates the directories on the new bricks. It has that done one by one through
// mounts, undoes the damage with the staged copy as its record, and gives the new bricks the permissions of the old ones.
import { isDeepStrictEqual } from 'node:util';
import { dayMs } from '../../../../../shared/lib/time.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { attribute, clientAttributes, msOf, timesIn } from '../../../brick/attributes.ts';
import { type Attributes, type Entry, isDirectory, textOf } from '../../../brick/entry.ts';
import { attributeOf, setAttribute, statusAt } from '../../../brick/system-calls.ts';
import { openTree, type Tree } from '../../../brick/tree.ts';
import { type Permissions, writeMetadata } from '../../../brick/write-entry.ts';
import { requestChange } from '../../../gluster/gluster-cli.ts';
import { subvolumesIn } from '../../../gluster/parse-client-graph.ts';
import { withMounts, withoutQuorum } from '../../../mount/fresh-mounts.ts';
import { listSubdirectories, wholeDirectory } from './directory.ts';
import { isDamaged, isReset, type Seen } from './judge-damage.ts';
import { graphOf, type Pool } from './pool.ts';

const onMount = { attributes: /./, isWhole: true };
/** A mount shows the ACLs of one copy, but each has inherited its own. So both are always written or removed. */
const unknownAcls = { 'system.posix_acl_access': '', 'system.posix_acl_default': '' };

export interface Restoration {
  /** The directories that are still to do, the next one last. An attempt that fails leaves them for the next. */
  readonly waiting: string[];
  done: number;
  /** The paths of those that were reset before their permissions were recorded. */
  readonly lost: string[];
}

interface Views {
  readonly record: Tree;
  /** Mounts of the oldest subvolume, of the whole volume, and of each new subvolume. */
  readonly old: Tree;
  readonly whole: Tree;
  readonly added: readonly Tree[];
}

/** Throws if a mount fails, or its life has ended. */
export async function restoreDirectories(
  pool: Pool,
  record: Tree,
  work: Restoration,
  report: () => Promise<void>,
): Promise<void> {
  const graph = await graphOf(pool);
  const { staying, added, setSize, isDispersed } = pool.request;
  const parts = subvolumesIn({ bricks: graph.bricks.slice(staying.length, staying.length + added.length) });
  // Lookups then create a directory on a copy that alone lacks it.
  const options = setSize > 1 && !isDispersed ? parts.map(withoutQuorum) : [];
  await withMounts(
    { graph, runCommand, mounting: { bricks: 'awaited', lifeMs: 30 * dayMs } as const },
    async ({ rootOf }) => {
      const treeOf = async (part = ''): Promise<Tree> => openTree(await rootOf(part));
      const views = {
        record,
        old: await treeOf(graph.bricks[0]?.subvolume),
        whole: await treeOf(graph.distribute),
        added: await Promise.all(parts.map(treeOf)),
      };
      for (let path = work.waiting.at(-1); path !== undefined; path = work.waiting.at(-1)) {
        const children = restoreOne(path, views, pool.request, work.lost);
        // After the end of the mount, every directory seems to be deleted.
        views.old.at('.', {}, () => null);
        work.waiting.pop();
        for (const child of children) work.waiting.push(child);
        work.done += 1;
        await report();
      }
    },
    options,
  );
  // A copy that a lookup has created gets its permissions from a heal.
  if (setSize > 1)
    await requestChange(['volume', 'heal', pool.request.volume], { runCommand, command: 'gluster' });
}

/** Returns the subdirectories. */
function restoreOne(path: string, views: Views, request: Pool['request'], lost: string[]): string[] {
  const { record, old, whole, added } = views;
  const found = old.at(path, onMount, (entry, file) => {
    if (!isDirectory(entry)) return null;
    const parent = entry.parent?.status ?? entry.status;
    const gfid = attributeOf(file, attribute.gfidOnMount);
    const recorded = record.at(path, wholeDirectory, (copy) =>
      copy.gfid === gfid ? seenInRecord(copy) : null,
    );
    let wanted = seenOnMount(entry.status, recorded);
    if (recorded !== null && isDamaged(recorded, wanted, parent)) wanted = recorded;
    else if (recorded === null && isReset(wanted)) lost.push(`/${textOf(path)}`);
    if (path !== '.' && request.staying.length === request.setSize && !hasMark(file))
      if (!added[0]?.at(path, {}, (_, copy) => hasMark(copy)))
        setAttribute(file, attribute.layoutMark, '00000000');
    // This lookup creates it.
    whole.at(path, {}, (_, everywhere) => {
      const now = seenOnMount(statusAt(file, ''), recorded);
      if (isDamaged(wanted, now, parent)) writeMetadata(everywhere, { ...wanted, attributes: {} });
    });
    return { gfid, children: listSubdirectories(path, file) };
  });
  if (found !== null) copyPermissions(path, found.gfid, views, request.isDispersed);
  return found?.children ?? [];
}

/** Repeats it if a client has changed the directory meanwhile. */
function copyPermissions(path: string, gfid: string | null, views: Views, isDispersed: boolean): void {
  const read = () =>
    views.old.at(path, onMount, ({ status, attributes }) => withPermissions(status, attributes));
  const wanted = read();
  if (wanted === null) return;
  for (const tree of views.added)
    tree.at(path, onMount, (copy, file) => {
      if (attributeOf(file, attribute.gfidOnMount) !== gfid) return;
      writeMetadata(file, wanted, { ...clientAttributes(copy.attributes), ...unknownAcls });
      // Reading this heals a brick that alone lacks subdirectories.
      if (isDispersed) attributeOf(file, attribute.fragmentHeal);
    });
  if (!isDeepStrictEqual(read(), wanted)) copyPermissions(path, gfid, views, isDispersed);
}

function hasMark(file: number): boolean {
  return attributeOf(file, attribute.layoutMark) !== null;
}

function withPermissions({ uid, gid, mode }: Permissions, attributes: Attributes) {
  return { uid, gid, mode: mode & 0o7777, attributes: clientAttributes(attributes) };
}

function seenInRecord({ status, attributes }: Entry): Seen {
  const times = timesIn(attributes);
  const inMs = (time: string): number => Math.floor(msOf(time));
  return {
    ...withPermissions(status, {}),
    times: times && { ctimeMs: inMs(times.ctime), mtimeMs: inMs(times.mtime) },
  };
}

/** Without features.ctime, a mount shows the times of the disk, which say nothing. */
function seenOnMount(status: Entry['status'], recorded: Seen | null): Seen {
  const times = { ctimeMs: Math.floor(status.ctimeMs), mtimeMs: Math.floor(status.mtimeMs) };
  return { ...withPermissions(status, {}), times: recorded?.times === null ? null : times };
}
