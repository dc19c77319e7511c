// Keeps GlusterFS from healing good copies from a crashed replica that serves.
//
// The `dirty` flag of a write outlasts it by a second, so a crash can leave the flag on the disk without the write. Unless another brick
// blames that copy, the self-heal daemon then takes it as the source. It finds such files only through the index of flags, so the entries
// of that index wait in another directory until the crash is settled.
import { join } from 'node:path';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { warnOfFailure } from '../../../../shared/runtime/failures.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../../shared/runtime/filesystem.ts';
import type { HostEdges } from '../../host/host-edges.ts';

const flagged = '.glusterfs/indices/dirty';
const held = '.glusterfs/indices/dirty.mortar';
/** The entries are hard links to files with this prefix. */
const basePrefix = 'dirty-';
const limitMs = 2_000;

/** Call it before the brick starts. */
export async function holdHeals(brick: string, filesystem: Filesystem): Promise<void> {
  await moveEntries(join(brick, flagged), join(brick, held), filesystem);
}

/** They begin with the next index heal. Without any, it only reads, so a frozen filesystem does not block it. */
export async function releaseHeals(brick: string, filesystem: Filesystem): Promise<void> {
  if (await moveEntries(join(brick, held), join(brick, flagged), filesystem))
    await filesystem.rmdir(join(brick, held));
}

/** Takes each look at the bricks, with their crashes. Holds heals while a crashed brick is down, and resumes them when it is settled. */
export function createHealHolder({
  log,
  filesystem,
  oneAtATime,
}: Pick<HostEdges, 'log' | 'filesystem' | 'oneAtATime'>): (bricks: Brick[]) => Promise<Brick[]> {
  const warn = warnOfFailure(log, 'cannot hold or resume the heals of a crashed brick');
  const attempt = (move: typeof holdHeals, path: string): Promise<unknown> =>
    oneAtATime.run(join(path, held), limitMs, () => move(path, filesystem).then(() => true)).catch(warn);
  let resumed = new Set<string>();
  return async (bricks) => {
    const before = resumed;
    resumed = new Set();
    for (const { path, crash, isUp, hasVolumeId, isDiskHanging, lostDisk } of bricks) {
      if (hasVolumeId !== true || isDiskHanging || lostDisk !== undefined) continue;
      if (crash !== undefined && isUp === false) await attempt(holdHeals, path);
      if (crash === undefined && (before.has(path) || (await attempt(releaseHeals, path)))) resumed.add(path);
    }
    return bricks;
  };
}

/** Returns whether `from` exists. */
async function moveEntries(from: string, to: string, filesystem: Filesystem): Promise<boolean> {
  const entries = await unlessMissing(filesystem.opendir(from));
  for await (const { name } of entries ?? []) {
    if (name.startsWith(basePrefix)) continue;
    await filesystem.mkdir(to, { mode: 0o700, recursive: true });
    await unlessMissing(filesystem.rename(join(from, name), join(to, name)));
    // A rename keeps both names if they are links to one file.
    await filesystem.rm(join(from, name), { force: true });
  }
  return entries !== null;
}
