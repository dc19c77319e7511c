// Copies a foreign entry into the volume from its saved copy. The brick needs its name, so the copy waits in a directory beside it until the
// original is deleted. An interrupted step finds it there.
import { mkdir, rename, rmdir } from 'node:fs/promises';
import { posix } from 'node:path';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { inOctal, pathBytes } from '../../../../shared/lib/path-text.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { gfidIn, isFragment } from '../../brick/attributes.ts';
import { placeOf } from '../../brick/entries/open-entry.ts';
import { removeAttribute } from '../../brick/system-calls.ts';
import { runInUnit } from '../../host/run-in-unit.ts';
import { readOnlyHost } from '../../mount/mount.ts';
import { expectAllForeign } from './bad-copies.ts';
import { filesBelow, lastLinks, offerLinks, withLinks } from './copied-links.ts';
import { type Change, changeCopies } from './executor/change-copies.ts';
import { atPath, type Copy, withMounted } from './executor/copy.ts';
import { expectDone, leave } from './executor/results.ts';
import type { Work } from './executor/work.ts';

/** A unit runs it, because this process may not give files away. The sticky bit of the directory says that the copy is whole and durable. */
const script = `
  set -e; export LC_ALL=C; cd "$2"; chmod -t .
  tar --extract --file "$1" --numeric-owner --same-permissions --warning=no-timestamp --xattrs --xattrs-include='*' --xattrs-exclude='trusted.*'
  while read -r line; do printf "$line"; done | xargs -0 -r -n 3 sh -ec "$3"
  tar --compare --file "$1" --numeric-owner >&2
  find . -type f -exec sync -- {} +; chmod +t .`;
/** Makes `$1` a hard link of `$0`, and keeps the time of its directory `$2`. */
const relink = 'time=$(stat -c %y "$2"); rm "$1"; ln -PT "$0" "$1"; touch -d "$time" "$2"';
const stickyBit = 0o1000n;
const inherited = 'system.posix_acl_default';

/** Returns the keys for `dropLinks` that no other entry needs. */
export async function copyIn(path: string, work: Work): Promise<string[]> {
  const { top } = work.graph;
  const [parent, name] = [posix.dirname(path), posix.basename(path)];
  const own = `.mortar-${sha256Hex(path).slice(0, 16)}`;
  const waiting = posix.join(parent, own);
  let spent: string[] = [];

  async function extract(entry: Copy, archive: string): Promise<void> {
    const files = await filesBelow(entry);
    await withMounted(top, { path: parent }, work, ({ pinned }) =>
      mkdir(`${pinned}/${own}`, { recursive: true, mode: 0o700 }),
    );
    const result = await withMounted(top, { path: waiting }, work, async (directory) => {
      const { stats, attributes, pinned, descriptor } = directory;
      if (!stats.isDirectory() || stats.uid !== 0n) leave(`${waiting} is in the way`);
      if (inherited in attributes) removeAttribute(descriptor, inherited);
      const limits = { timeoutMs: 5 * minuteMs, maxOutputBytes: 1024 * 1024 };
      return withLinks(files, work, (links) => {
        const input = links
          .map(({ from, to }) => `${inOctal(pathBytes(`${from}\0./${to}\0./${posix.dirname(to)}\0`))}\n`)
          .join('');
        return runInUnit(
          { script, args: [archive, pinned, relink], properties: readOnlyHost, ...limits },
          (command) => work.runCommand({ ...command, input }),
        );
      });
    });
    if (!result?.ok)
      leave(`it cannot be copied to ${waiting}: ${result?.said || 'the volume does not respond'}`);
    await offerLinks(files, waiting, work);
    spent = lastLinks(files);
  }

  const change: Change = {
    path,
    place: atPath(path),
    isDue: isStillForeign,
    fate: { kind: 'remove', names: 'one' },
    mustRemain: [{ kind: 'new-copy', make: extract }],
  };
  expectDone(await changeCopies([change], work));
  await withMounted(top, { path: waiting }, work, async (directory) => {
    await withMounted(top, { path: `${waiting}/${name}` }, work, async (copy) => {
      if ((directory.stats.mode & stickyBit) === 0n)
        leave(`its copy in ${waiting} is incomplete; delete that, and restore it with mortar saved`);
      if (await withMounted(top, { path }, work, () => true))
        leave(`its name is taken, so it stays in ${waiting}`);
      await rename(placeOf(copy), placeOf({ ...directory, path }));
    });
    await rmdir(placeOf(directory));
  });
  return spent;
}

async function isStillForeign(entry: Copy): Promise<boolean> {
  if (gfidIn(entry.attributes) === null) {
    await expectAllForeign(entry);
    return true;
  }
  // A file that an earlier attempt has copied in is empty on an arbiter, and a fragment elsewhere.
  if (entry.stats.isFile() && entry.stats.size > 0n && !isFragment(entry))
    leave('a client has looked it up before it was copied; its content is only on this brick');
  return false;
}
