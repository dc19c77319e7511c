// Finds the files that are in use although a lookup on this brick shows no name for them. A file without a name cannot be opened again, so
// the answer stays valid for all that had no name before.
import { realpath, stat } from 'node:fs/promises';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import { gfidIn } from '../../brick/entries/entry-attributes.ts';
import { inodeInMount } from '../../brick/entries/entry-parts.ts';
import { listFileLinks, listProcessesNamed, readFileLink } from '../../host/open-files.ts';
import type { WasteWork } from './find-named.ts';
import { type Identified, readIdentities } from './identify-remains.ts';
import { findOpenInodes } from './open-inodes.ts';

/** The gfids of the open files: of all that have no name on this brick, and of those to which `remains` belong. */
export async function findOpen(remains: readonly Identified[], work: WasteWork): Promise<Set<string>> {
  const { procDirectory, runCommand } = work;
  const root = await realpath(work.root);
  const inodes = new Set(remains.map(({ inode }) => inode));
  const links: string[] = [];
  const openInodes = new Set<bigint>();
  for (const pid of listProcessesNamed(procDirectory, 'glusterfsd')) {
    const files = listFileLinks(procDirectory, pid);
    // The disk of another brick may hang.
    for (const link of files.filter((each) => readFileLink(each)?.startsWith(`${root}/`))) {
      const stats = await unlessMissing(stat(link, { bigint: true }));
      if (stats !== null && inodes.has(stats.ino)) openInodes.add(stats.ino);
      else if (stats?.isFile() && stats.nlink <= 1n) links.push(link);
    }
  }
  const onBrick = [...(await readIdentities(links, runCommand)).values()].flatMap(({ gfid }) => gfid ?? []);
  const unread = filesWithInodes(remains, await findOpenInodes(procDirectory));
  const listed = remains.flatMap(({ inode, files }) => (openInodes.has(inode) ? files : []));
  return new Set([...listed, ...onBrick, ...unread]);
}

/** The gfids of the files to which `remains` belong, if a mount shows them with one of `inodes`. */
export function filesWithInodes(remains: readonly Identified[], inodes: ReadonlySet<string>): string[] {
  return remains.flatMap(({ files }) => files).filter((gfid) => inodes.has(`${inodeInMount(gfid)}`));
}

export function isAmong({ gfid, files }: Identified, gfids: ReadonlySet<string>): boolean {
  return gfids.has(gfid ?? '') || files.some((file) => gfids.has(file));
}

/** The gfids of the files that have a name but no gfid link, as after a restore without `.glusterfs`. No lookup by gfid finds their names. */
export async function findUnlinked({ root, runCommand }: WasteWork): Promise<string[]> {
  const skipped = ['(', '-samefile', `${root}/.glusterfs`, '-o', '-name', '.shard', ')', '-prune', '-o'];
  const read = ['getfattr', '--absolute-names', '-d', '-e', 'hex', '-m', '^trusted\\.gfid$', '{}', '+'];
  const { code, stdout } = await runCommand({
    file: 'find',
    args: [`${root}/`, '-ignore_readdir_race', ...skipped, '-type', 'f', '-links', '1', '-exec', ...read],
    timeoutMs: 5 * minuteMs,
    maxOutputBytes: 8 * 1024 ** 2,
  });
  if (code !== 0)
    throw new MortarError('command-failed', `cannot search ${root} for files without a gfid link`);
  return [...stdout.matchAll(/^trusted\.gfid=0x(.*)$/gm)].flatMap(
    ([, hex = '']) => gfidIn({ 'trusted.gfid': hex }) ?? [],
  );
}
