// Finds the files of a brick that GlusterFS has marked as being moved: with the setgid and sticky bits, and the attribute `linkto`.
import { type Static, Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { maxExampleChars, mostWatched } from '../../../shared/model/brick-walk.ts';
import { onOneLine, type RunCommand } from '../../../shared/runtime/run-command.ts';
import { linkOf, lookAtEntries } from '../walk/look-at-entries.ts';
import { attributePattern, parseAttributes } from '../walk/parse-entries.ts';

/** The path is only for operators: it may be truncated, and a client can rename its directories. */
export const MarkedFile = Type.Object({ gfid: Type.String(), path: Type.String() });
export type MarkedFile = Static<typeof MarkedFile>;

/** Users can set both bits on any number of files, so the filter is part of the script. */
const script = `
  set -o pipefail; cd "$1" || exit 2
  find . -path ./.glusterfs -prune -o -type f -perm -3000 -exec getfattr -d -m "$2" -e hex {} + |
    awk -v RS= -v 'ORS=\\n\\n' '/\\ntrusted.glusterfs.dht.linkto=/ && found++ < ${mostWatched}'`;

/** A hard disk reads about 100 million inodes per day. getfattr writes a path of 4 KiB with up to four characters per byte. */
const limits = { timeoutMs: 7 * dayMs, maxOutputBytes: 8 * 1024 * 1024 };

/** The error for an entry that a client has deleted during the search. */
const deletedEntry = /^(find: '|getfattr: )\.\/.*: No such file or directory\n/gm;

/** Returns the first `mostWatched` marked files. Throws MortarError unless the whole brick at `root` was read. */
export async function findMarked(root: string, runCommand: RunCommand): Promise<MarkedFile[]> {
  const args = ['-c', script, 'bash', root, attributePattern];
  const { code, stdout, stderr } = await runCommand({ file: 'bash', args, ...limits });
  const errors = stderr.replaceAll(deletedEntry, '');
  if (code === null || code > 1 || errors !== '' || (code === 1 && stderr === ''))
    throw new MortarError('command-failed', onOneLine(errors, 500) || 'the search did not finish');
  return [...parseAttributes(stdout)].map(([path, { gfid }]) => ({
    gfid,
    path: path.slice(0, maxExampleChars),
  }));
}

/** Returns those of `files` that still have a name and both bits. Throws as `lookAtEntries` does. */
export async function stillMarked(
  root: string,
  files: readonly MarkedFile[],
  runCommand: RunCommand,
): Promise<MarkedFile[]> {
  const entries = await lookAtEntries(
    root,
    files.map(({ gfid }) => linkOf(gfid)),
    runCommand,
  );
  const marked = new Set(
    entries.filter(({ hasMoveBits, links }) => hasMoveBits && links > 1).map(({ path }) => path),
  );
  return files.filter(({ gfid }) => marked.has(linkOf(gfid)));
}
