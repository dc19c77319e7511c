// Finds the clients that have a file of a brick open. After a repair, the brick would confirm their writes to a deleted copy, or they would
// write at their old offsets into the copy that was kept. GlusterFS does not tell which client it is, so only programs of this server can
// be named exactly.
import { readFileSync } from 'node:fs';
import { open, realpath, stat } from 'node:fs/promises';
import { hostname } from 'node:os';
import { pathText } from '../../../../../shared/lib/path-text.ts';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import { unlessMissing } from '../../../../../shared/runtime/files.ts';
import { attribute, gfidIn } from '../../../brick/attributes.ts';
import { isSameInode, type OpenEntry } from '../../../brick/entries/open-entry.ts';
import { contentVersion, versionsIn } from '../../../brick/entries/save-copy.ts';
import { inodeInMount } from '../../../brick/handles.ts';
import { readAttributes } from '../../../brick/read-entry.ts';
import { pathOnly } from '../../../brick/system-calls.ts';
import {
  listFileLinks,
  listProcesses,
  listProcessesNamed,
  readFileLink,
  readProcessName,
  socketAt,
} from '../../../host/open-files.ts';
import { parseRemoteEnds } from '../../../host/parse-sockets.ts';
import { leave } from './results.ts';

const mostNamed = 10;
/** Of each process. */
const mostFiles = 10_000;

/** Throws if a client has `entry` open, or a file below it. */
export async function expectClosed(entry: OpenEntry): Promise<void> {
  const versions = await versionsIn(entry);
  const root = await realpath(entry.root);
  for (const pid of listProcessesNamed('/proc', 'glusterfsd')) {
    for (const link of listFileLinks('/proc', pid)) {
      const target = readFileLink(link);
      // The disk of another brick may hang. A brick keeps the first level of .glusterfs open.
      if (!target?.startsWith(`${root}/`) || /^\/\.glusterfs\/..$/.test(target.slice(root.length))) continue;
      const stats = await unlessMissing(stat(link, { bigint: true }));
      if (!stats?.isFile() || !(isSameInode(stats, entry.stats) || versions.has(contentVersion(stats))))
        continue;
      const who = nameClient(pid, await gfidAt(link).catch(() => null));
      leave(`${who} has ${entry.path} open; stop the programs that use it`, 'open');
    }
  }
}

async function gfidAt(link: string): Promise<string | null> {
  await using file = await open(link, pathOnly);
  return gfidIn(readAttributes(file.fd, { attributes: [attribute.gfid] }));
}

function nameClient(brickPid: number, gfid: string | null): string {
  const programs = gfid === null ? [] : programsWith(inodeInMount(gfid));
  if (programs.length > 0) return `the client ${hostname()} (${firstOf(programs)})`;
  const sockets = new Set(listFileLinks('/proc', brickPid).flatMap((link) => [socketAt(link) ?? []].flat()));
  const ends = ['tcp', 'tcp6'].flatMap((table) => [
    ...parseRemoteEnds(read(`/proc/net/${table}`), sockets).values(),
  ]);
  const hosts = [...new Set(ends.map(({ address }) => address))].sort();
  return hosts.length > 0 ? `a client on one of ${firstOf(hosts)}` : 'a client';
}

/** Reads no mount, because one may hang. */
function programsWith(inode: bigint): string[] {
  const isIt = (link: string): boolean =>
    read(link.replace('/fd/', '/fdinfo/')).includes(`\nino:\t${inode}\n`);
  return listProcesses('/proc').flatMap((pid) => {
    const name = readProcessName('/proc', pid);
    const hasIt = name !== 'glusterfsd' && listFileLinks('/proc', pid).take(mostFiles).some(isIt);
    return hasIt ? [`${pathText(Buffer.from(name))} with PID ${pid}`] : [];
  });
}

function read(path: string): string {
  return tryOrNull(() => readFileSync(path, 'utf8')) ?? '';
}

function firstOf(names: readonly string[]): string {
  return [...names.slice(0, mostNamed), ...(names.length > mostNamed ? ['…'] : [])].join(', ');
}
