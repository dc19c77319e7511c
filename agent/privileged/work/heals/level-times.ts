// Lets GlusterFS heal the marked directories of a dispersed set. It needs as many copies with equal attributes as a file needs fragments,
// and counts their times among these. The times differ after two outages, or if a directory was in use while a heal created it.
import { join } from 'node:path';
import { present } from '../../../../shared/lib/assert.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import { onOneLine } from '../../../../shared/runtime/run-command.ts';
import { gfidLink } from '../../brick/entries/gfid-paths.ts';
import { splitByPath } from '../../brick/parse-entries.ts';
import { readHealIndex } from '../../brick/read-heal-index.ts';
import type { GraphBrick } from '../../gluster/parse-client-graph.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { type MountWork, withMounts } from '../../mount/fresh-mounts.ts';
import type { MountEdges } from '../../mount/volume-graph.ts';
import { problemsOf, tryEach, valuesOf } from '../copies/executor/results.ts';
import { chooseTimes, type TimedCopy } from './choose-times.ts';

export interface DispersedSet {
  /** The one on this server, whose index names the directories. */
  readonly path: string;
  readonly bricks: readonly GraphBrick[];
  /** The number of fragments that give a file. */
  readonly needed: number;
}

export interface Levelled {
  readonly results: readonly string[];
  readonly problems: readonly string[];
}

type LevelEdges = MountEdges & Pick<HostEdges, 'filesystem'>;

const timesKey = 'trusted.glusterfs.mdata';
/** Those that heal make room for the rest in the next order. */
const mostDirectories = 500;
const limits = { timeoutMs: minuteMs, maxOutputBytes: 1024 * 1024 };
const readOptions = ['-h', '-d', '-e', 'hex', '--absolute-names', '-m', `^(${timesKey}|trusted.ec.version)$`];

/** Returns the copies that got other times, and a sentence for each that did not. Throws MortarError if a brick cannot be read. */
export async function levelTimes(
  { path, bricks, needed }: DispersedSet,
  edges: LevelEdges,
): Promise<Levelled> {
  const gfids = await markedDirectories(path, edges);
  if (gfids.length === 0) return { results: [], problems: [] };
  return withMounts(edges, async (work) => {
    const found = await Promise.all(bricks.map((brick) => readCopies(brick, gfids, work)));
    const changes = gfids.flatMap((gfid) =>
      chooseTimes(
        found.flatMap((copies) => copies.get(gfid) ?? []),
        needed,
      ),
    );
    const tried = await tryEach(changes, async ({ path, times }) => {
      await run('setfattr', ['-h', '-n', timesKey, '-v', `0x${times}`, path], work);
      return path;
    });
    return { results: valuesOf(tried), problems: problemsOf(tried) };
  });
}

/** None while the index is too long to list. */
async function markedDirectories(path: string, edges: LevelEdges): Promise<string[]> {
  const directories: string[] = [];
  for (const gfid of (await readHealIndex(path, edges))?.marks ?? []) {
    if (directories.length === mostDirectories) break;
    const handle = join(path, gfidLink(gfid));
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
  work: MountWork,
): Promise<Map<string, TimedCopy>> {
  const root = await work.rootOf(client);
  const paths = new Map(gfids.map((gfid) => [`${root}/.gfid/${gfid}`, gfid]));
  const stdout = await run('getfattr', [...readOptions, ...paths.keys()], work);
  return new Map(
    [...splitByPath(stdout)].map(([path, text]) => {
      const [, times = null] = /\.mdata=0x(\w+)/.exec(text) ?? [];
      const [, version = ''] = /\.version=0x\w{16}(\w{16})/.exec(text) ?? [];
      return [present(paths.get(path), 'the gfid of a path'), { path, times, version }];
    }),
  );
}

/** Throws MortarError for any error but a missing entry. An unread copy may be the newest. */
async function run(file: string, args: readonly string[], { runCommand }: MountWork): Promise<string> {
  const { code, stdout, stderr } = await runCommand({ file, args, ...limits });
  const error = stderr
    .split('\n')
    .find((line) => !/^$|: (No such file or directory|Stale file handle)$/.test(line));
  if (code !== null && error === undefined) return stdout;
  throw new MortarError('command-failed', onOneLine(error ?? 'a brick does not respond', 300));
}
