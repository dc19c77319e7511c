// Lets GlusterFS heal the marked directories of a dispersed set. It needs as many copies with equal attributes as a file needs fragments,
// and counts their times among these. The times differ after two outages, or if a directory was in use while a heal created it.
import { join } from 'node:path';
import { present } from '../../../shared/lib/assert.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { unlessMissing } from '../../../shared/runtime/files.ts';
import { onOneLine } from '../../../shared/runtime/run-command.ts';
import { type MountWork, withMounts } from '../file-repair/fresh-mounts.ts';
import type { MountEdges } from '../file-repair/volume-graph.ts';
import type { GraphBrick } from '../gluster/parse-client-graph.ts';
import type { HostEdges } from '../host-edges.ts';
import { readHealIndex } from '../root-observers/read-heal-index.ts';
import { splitByPath } from '../walk/parse-entries.ts';
import { accessTimeIn, chooseTimes, type TimedCopy, timesAttribute } from './choose-times.ts';

export interface DispersedSet {
  /** The one on this server, whose index names the directories. */
  readonly path: string;
  readonly bricks: readonly GraphBrick[];
  /** The number of fragments that give a file. */
  readonly needed: number;
}

type LevelEdges = MountEdges & Pick<HostEdges, 'filesystem'>;

/** The next order takes the rest. */
const mostDirectories = 500;
const limits = { timeoutMs: minuteMs, maxOutputBytes: 1024 * 1024 };
const readOptions = [
  '-h',
  '-d',
  '-e',
  'hex',
  '--absolute-names',
  '-m',
  `^(${timesAttribute}|trusted.ec.version)$`,
];

/** Returns the number of copies that got other times. Throws MortarError if a brick does not respond. */
export async function levelTimes({ path, bricks, needed }: DispersedSet, edges: LevelEdges): Promise<number> {
  const gfids = await markedDirectories(path, edges);
  if (gfids.length === 0) return 0;
  return withMounts(edges, async (work) => {
    const found = await Promise.all(bricks.map((brick) => readCopies(brick, gfids, work)));
    const changes = gfids.flatMap((gfid) =>
      chooseTimes(
        found.flatMap((copies) => copies.get(gfid) ?? []),
        needed,
      ),
    );
    for (const change of changes) await writeTimes(change, work);
    return changes.length;
  });
}

async function markedDirectories(path: string, edges: LevelEdges): Promise<string[]> {
  const directories: string[] = [];
  for (const gfid of (await readHealIndex(path, edges))?.marks ?? []) {
    if (directories.length === mostDirectories) break;
    const handle = join(path, '.glusterfs', gfid.slice(0, 2), gfid.slice(2, 4), gfid);
    const status = await unlessMissing(edges.filesystem.lstat(handle));
    // The handle of a user's symbolic link is its second name.
    if (status?.isSymbolicLink() && status.nlink === 1) directories.push(gfid);
  }
  return directories;
}

/** By gfid, without those that the brick lacks. */
async function readCopies(
  { client }: GraphBrick,
  gfids: readonly string[],
  { rootOf, runCommand }: MountWork,
): Promise<Map<string, TimedCopy>> {
  const root = await rootOf(client);
  const paths = new Map(gfids.map((gfid) => [`${root}/.gfid/${gfid}`, gfid]));
  const { stdout } = await runCommand({
    file: 'getfattr',
    args: [...readOptions, ...paths.keys()],
    ...limits,
  });
  return new Map(
    [...splitByPath(stdout)].map(([path, text]) => {
      const [, times = null] = /\.mdata=0x(\w+)/.exec(text) ?? [];
      const [, version = ''] = /\.version=0x\w{16}(\w{16})/.exec(text) ?? [];
      return [present(paths.get(path), 'the gfid of a path'), { path, times, version }];
    }),
  );
}

/** A brick keeps the times in memory, and would write its own access time again with the next change. Only `touch` reaches that one. */
async function writeTimes(
  { path, times }: { readonly path: string; readonly times: string },
  { runCommand }: MountWork,
): Promise<void> {
  const commands = [
    { file: 'touch', args: ['-h', '-a', '-d', `@${accessTimeIn(times)}`, path] },
    { file: 'setfattr', args: ['-h', '-n', timesAttribute, '-v', `0x${times}`, path] },
  ];
  for (const command of commands) {
    const { code, stderr } = await runCommand({ ...command, ...limits });
    if (code !== 0 && !/No such file|Stale file/.test(stderr))
      throw new MortarError('command-failed', `cannot set times: ${onOneLine(stderr, 300) || 'no response'}`);
  }
}
