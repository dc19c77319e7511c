// The reader's tasks on the directory of a share. They work through a mount, because a directory that is created on a brick is not part of
// the volume. Clients can replace a directory by a link at any time, so each is used only through its descriptor.
import { chmod, chown, lchown, mkdir, opendir } from 'node:fs/promises';
import { posix } from 'node:path';
import { MortarError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import { pathText } from '../../../../shared/lib/path-text.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { pathOfShare } from '../../../../shared/model/share/share.ts';
import { onOneLine, runCommand } from '../../../../shared/runtime/run-command.ts';
import { attribute } from '../../brick/attributes.ts';
import { withEntry } from '../../brick/entries/open-entry.ts';
import { isDirectory } from '../../brick/entry.ts';
import { setAttribute } from '../../brick/system-calls.ts';
import { openTree } from '../../brick/tree.ts';
import { asGluster, withMount } from '../../mount/mount.ts';

type Share = Pick<StepOf<'set-share'>, 'volume' | 'share' | 'owner' | 'files' | 's3'>;

/** The user of the S3 service, the same on every gateway: `USER` in agent/s3/s3.py. */
const objectOwner = 65_530;
/** Has a mark for each share with objects. It is beside the shares, because clients of a share could create one in it. */
const marks = 'shares/.s3';
const objects = 'objects/swift';

export const shareTasks = {
  'make-share': (share: Share) => onVolume(share, makeShare),
  'delete-share': (share: Share) => onVolume(share, deleteShare),
  'override-limit': ({ isOnBrick, ...share }: Share & { isOnBrick: boolean }) =>
    onVolume(share, (root) => overrideLimit(root, share, isOnBrick), [asGluster]),
};

/** Returns why another attempt would fail too, or null after a success. */
function onVolume(
  share: Share,
  change: (root: string, share: Share) => Promise<void>,
  options: readonly string[] = [],
): Promise<string | null> {
  return withMount(
    { source: { volume: share.volume }, options, bricks: 'ignored' },
    runCommand,
    async ({ root }) => {
      try {
        await change(root, share);
        return null;
      } catch (error) {
        if (error instanceof MortarError && error.code === 'conflict') return error.message;
        throw error;
      }
    },
  );
}

/** Creates the directory, unless it has files that the share must not get. Only the S3 service can read objects. */
export async function makeShare(root: string, share: Share): Promise<void> {
  const top = `shares/${share.share}`;
  const mark = `${marks}/${share.share}`;
  const within = (path: string, use: (pinned: string) => Promise<unknown> = async () => {}) =>
    withDirectory(root, path, share.volume, use);
  await within(top);
  const hasObjects = (await withEntry(root, mark, async ({ stats }) => stats.isDirectory())) === true;
  const whyNot = whyNotUsed(share, hasObjects, await firstEntry(root, top, '', hasObjects));
  if (whyNot !== null)
    throw new MortarError('conflict', `the directory /${top} of ${share.volume} ${whyNot}`);
  if (share.s3) {
    await within(mark);
    await within(`${top}/files`);
    await within(`${top}/objects`, async (pinned) => {
      await makeDirectory(`${pinned}/swift`);
      await chmod(pinned, 0o700);
      await chown(pinned, objectOwner, objectOwner);
      await lchown(`${pinned}/swift`, objectOwner, objectOwner);
    });
  }
  const [uid, gid = -1] = share.owner?.split(':').map(Number) ?? [];
  if (uid !== undefined) await within(share.s3 ? `${top}/files` : top, (pinned) => chown(pinned, uid, gid));
}

/** Unlike Node, rm follows no link that replaces a directory meanwhile. */
export async function deleteShare(root: string, { volume, share }: Share): Promise<void> {
  async function remove(pinned: string): Promise<void> {
    const args = ['-rf', '--one-file-system', `${pinned}/${share}`];
    const { code, stderr } = await runCommand({
      file: 'rm',
      args,
      timeoutMs: 10 * minuteMs,
      maxOutputBytes: 64 * 1024,
    });
    if (code !== 0) throw new MortarError('command-failed', onOneLine(stderr, 500) || 'rm was stopped');
  }
  await withDirectory(root, 'shares', volume, remove);
  if (await withEntry(root, marks, async ({ stats }) => !stats.isFile()))
    await withDirectory(root, marks, volume, remove);
}

/**
 * Keeps a removed limit from coming back. An expansion stores each limit on the new bricks a second time, under a name that no client can
 * remove. A heal turns that copy into a limit again, unless the directory has another one. So it gets -1, which limits nothing.
 */
export async function overrideLimit(root: string, { share }: Share, isOnBrick: boolean): Promise<void> {
  const isShown = openTree(root).at(pathOfShare({ name: share }).slice(1), {}, (entry, file) => {
    if (isDirectory(entry)) setAttribute(file, attribute.quotaLimit, 'f'.repeat(32));
    return true;
  });
  if (isOnBrick && !isShown) throw new MortarError('conflict', 'a mount does not show its directory');
}

/** A part of a sentence, or null if the share can have the directory. */
function whyNotUsed({ files, s3 }: Share, hasObjects: boolean, entry: string | null): string | null {
  if (entry !== null && files === 'none')
    return `has files already, such as ${entry}: to keep them in the share, create it with --use-files`;
  if (hasObjects === (s3 === true) || (entry === null && !hasObjects)) return null;
  return hasObjects
    ? 'has objects: use it for a share with --s3, or choose another name'
    : 'has files of a share without objects: leave --s3 out, or choose another name';
}

/** The path of an entry below `top`, or null if there is none. The directories that a share with objects always has do not count. */
async function firstEntry(
  root: string,
  top: string,
  path: string,
  hasObjects: boolean,
): Promise<string | null> {
  const found = await withEntry(root, posix.join(top, path), async ({ stats, pinned }) => {
    if (!stats.isDirectory()) return { first: null };
    for await (const { name } of await opendir(pinned, { encoding: 'latin1' })) {
      const inner = posix.join(path, pathText(Buffer.from(name, 'latin1')));
      const isFrame = hasObjects && (path === '' || inner === objects);
      const first = isFrame ? await firstEntry(root, top, inner, hasObjects) : inner;
      if (first !== null) return { first };
    }
    return { first: null };
  });
  if (found === null) throw new MortarError('command-failed', `cannot list /${posix.join(top, path)}`);
  return found.first;
}

/** Creates the directory `path` and its parents if they are missing, and calls `use` with a path that stays valid after a rename. */
async function withDirectory(
  root: string,
  path: string,
  volume: string,
  use: (pinned: string) => Promise<unknown>,
): Promise<void> {
  const create = (parent: string) => makeDirectory(`${parent}/${posix.basename(path)}`);
  await (path.includes('/') ? withDirectory(root, posix.dirname(path), volume, create) : create(root));
  const isUsed = await withEntry(root, path, async ({ stats, pinned }) => {
    const what = stats.isSymbolicLink() ? 'a symbolic link' : 'not a directory';
    if (!stats.isDirectory())
      throw new MortarError('conflict', `/${path} of ${volume} is ${what}: delete it`);
    await use(pinned);
    return true;
  });
  if (isUsed === null) throw new MortarError('command-failed', `/${path} of ${volume} was deleted meanwhile`);
}

async function makeDirectory(path: string): Promise<void> {
  // The reader's own files are private, but clients must get through these.
  const mask = process.umask(0o022);
  try {
    await mkdir(path);
  } catch (error) {
    if (systemCodeOf(error) !== 'EEXIST') throw error;
  } finally {
    process.umask(mask);
  }
}
