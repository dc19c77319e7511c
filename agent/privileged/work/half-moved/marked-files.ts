// Finds the files of a brick that GlusterFS has marked as being moved: with the setgid and sticky bits, and the attribute `linkto`.
import { type Static, Type } from 'typebox';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import { maxExampleChars, mostWatched } from '../../../../shared/model/report/brick-walk.ts';
import { onOneLine, type RunCommand } from '../../../../shared/runtime/run-command.ts';
import { attributePattern, parseAttributes, parseStat, statFormat } from '../../brick/parse-entries.ts';
import { linkPath } from '../scan/look-at-entries.ts';

/** The path is only for operators: it may be truncated, and a client can rename its directories. */
export const MarkedFile = Type.Object({ gfid: Type.String(), path: Type.String() });
export type MarkedFile = Static<typeof MarkedFile>;

/** Ends the output of a search. */
export const searched = 'searched\n';

/** Users can set both bits on any number of files, so the filter is part of the script. */
const script = `
  set -o pipefail; cd "$1" || exit 2
  find . -path ./.glusterfs -prune -o -type f -perm -3000 -exec getfattr -d -m "$2" -e hex {} + |
    awk -v RS= -v 'ORS=\\n\\n' '/\\ntrusted.glusterfs.dht.linkto=/ && found++ < ${mostWatched}'
  code=$?; printf '${searched}'; exit $code`;

/** Enough for several hundred million inodes on a hard disk. getfattr writes each byte of a path with up to four characters. */
const limits = { timeoutMs: 7 * dayMs, maxOutputBytes: 8 * 1024 * 1024 };

/** The error for an entry that a client has deleted. */
const deletedEntry = /^(find: '\.\/|getfattr: |stat: ).*: No such file or directory\n/gm;

/** Returns the first `mostWatched` marked files. Throws MortarError unless the whole brick at `root` was read. */
export async function findMarked(root: string, runCommand: RunCommand): Promise<MarkedFile[]> {
  const { output } = await readCompletely(['bash', '-c', script, 'bash', root, attributePattern], runCommand);
  if (!output.endsWith(searched)) throw unfinished();
  return [...parseAttributes(output.slice(0, -searched.length))].map(([path, { gfid }]) => ({
    gfid,
    path: path.slice(0, maxExampleChars),
  }));
}

/** Returns those of `files` that still have a name and both bits. Throws MortarError if one cannot be read. */
export async function stillMarked(
  root: string,
  files: readonly MarkedFile[],
  runCommand: RunCommand,
): Promise<MarkedFile[]> {
  const links = files.map(({ gfid }) => linkPath(root, gfid));
  const { output, deleted } = await readCompletely(['stat', `--printf=${statFormat}`, ...links], runCommand);
  const stats = parseStat(output);
  if (stats.size + deleted < new Set(links).size) throw unfinished();
  return files.filter(({ gfid }) => {
    const stat = stats.get(linkPath(root, gfid));
    return stat?.hasMoveBits === true && stat.links > 1;
  });
}

/** Runs `command` at the lowest priority. Unlike the scan, it must not skip an unreadable entry, because its result allows the next move. */
async function readCompletely(
  command: readonly string[],
  runCommand: RunCommand,
): Promise<{ output: string; deleted: number }> {
  const { code, stdout, stderr } = await runCommand({
    file: 'chrt',
    args: ['--idle', '0', ...command],
    ...limits,
  });
  const errors = stderr.replaceAll(deletedEntry, '');
  if (errors === '' && (code === 0 || (code === 1 && stderr !== '')))
    return { output: stdout, deleted: stderr.match(deletedEntry)?.length ?? 0 };
  throw unfinished(errors);
}

function unfinished(errors = ''): MortarError {
  return new MortarError('command-failed', onOneLine(errors, 500) || 'the search did not finish');
}
