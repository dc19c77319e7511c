// Finds the clients that have a file of a brick open. After a repair, the brick would confirm their writes to a deleted copy, or they would
// write at their old offsets into the copy that was kept.
import { mkdtemp, readdir, readFile, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { MortarError } from '../../../shared/lib/errors.ts';
import { delay } from '../../../shared/runtime/delay.ts';
import { unlessMissing } from '../../../shared/runtime/files.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { listFileLinks, listProcessesNamed, readFileLink } from '../root-observers/open-files.ts';
import { gfidIn, readAttributes } from './entry-attributes.ts';
import { isSameInode, type OpenEntry } from './open-entry.ts';
import { contentVersion, versionsIn } from './save-copy.ts';

/** Where a brick looks for the options of its statedump. */
const dumpDirectory = '/var/run/gluster';
const mostDumpBytes = 32 * 1024 * 1024;
const dumpPolls = 30;
const pollMs = 100;
const mostNamed = 5;

/** Throws MortarError('conflict') if a client has `entry` open, or a file below it. */
export async function expectClosed(entry: OpenEntry, runCommand: RunCommand): Promise<void> {
  const versions = await versionsIn(entry);
  const root = await realpath(entry.root);
  for (const pid of listProcessesNamed('/proc', 'glusterfsd')) {
    for (const link of listFileLinks('/proc', pid)) {
      // The disk of another brick may hang.
      if (!readFileLink(link)?.startsWith(`${root}/`)) continue;
      const stats = await unlessMissing(stat(link, { bigint: true }));
      if (!stats?.isFile() || !(isSameInode(stats, entry.stats) || versions.has(contentVersion(stats))))
        continue;
      // The names only help the operator.
      const names = await nameClients(pid, { ...entry, pinned: link }, runCommand).catch(() => []);
      const who = names.slice(0, mostNamed).join(' and ') || 'a client';
      throw new MortarError('conflict', `${who} has ${entry.path} open; stop the programs that use it`);
    }
  }
}

/** The clients in the statedump of a brick that have the file with `gfid` open. */
export function clientsIn(dump: string, gfid: string): string[] {
  const names = dump.split(/^(?=conn\.\d+\.id=)/m).flatMap((connection) => {
    const host = /^conn\.\d+\.id=.*-HOST:([\w.-]+?)-PC_NAME:/.exec(connection)?.[1];
    const files = connection
      .split(/^(?=\[.*fdentry\[\d+\]\]$)/m)
      .filter((file) => file.includes(`\ngfid=${gfid}\n`));
    return host === undefined
      ? []
      : files.map((file) => {
          const pid = /^pid=([1-9]\d{0,6})$/m.exec(file)?.[1];
          return `the client ${host}${pid === undefined ? '' : ` (PID ${pid})`}`;
        });
  });
  return [...new Set(names)];
}

/** `gluster volume statedump` does the same, but on all bricks, and leaves its files there. */
async function nameClients(pid: number, file: OpenEntry, runCommand: RunCommand): Promise<string[]> {
  const gfid = gfidIn(await readAttributes(file, runCommand));
  // The signal would end any other program.
  const isBrick = (await readFile(`/proc/${pid}/cmdline`, 'utf8')).includes('\0--brick-name\0');
  if (gfid === null || !isBrick) return [];
  const folder = await mkdtemp(join(dumpDirectory, 'mortar-'));
  const options = join(dumpDirectory, `glusterdump.${pid}.options`);
  try {
    await writeFile(options, `path=${folder}\nfd=yes\n`);
    process.kill(pid, 'SIGUSR1');
    for (let poll = 0; poll < dumpPolls; poll += 1) {
      await delay(pollMs);
      const name = (await readdir(folder)).find((each) => each.includes('.dump.'));
      if (name === undefined) continue;
      const dump = join(folder, name);
      return (await stat(dump)).size > mostDumpBytes ? [] : clientsIn(await readFile(dump, 'utf8'), gfid);
    }
    return [];
  } finally {
    await rm(options, { force: true });
    await rm(folder, { recursive: true, force: true });
  }
}
