// Asks the bricks of a volume which files still have a name. Each brick is mounted separately, because a set would hide a name that only
// one of its bricks has.
import { lstat } from 'node:fs/promises';
import { systemCodeOf } from '../../../../shared/lib/errors.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import { mapAtMost } from '../../../../shared/runtime/map-at-most.ts';
import { gfidLink } from '../../brick/entries/gfid-paths.ts';
import { withMounts } from '../../mount/fresh-mounts.ts';
import type { MountEdges } from '../../mount/volume-graph.ts';
import type { Identified } from './identify-remains.ts';

export interface WasteWork extends MountEdges {
  /** The path of the brick, and its place in `graph.bricks`. */
  readonly root: string;
  readonly position: number;
  readonly procDirectory: string;
}

/** The process has only a few threads. */
const lookupsAtOnce = 2;

/** Those of `remains` whose files have no name on any brick. Throws unless all bricks respond. */
export async function withoutNamed(remains: readonly Identified[], work: WasteWork): Promise<Identified[]> {
  const owners = remains.flatMap(({ gfid, files }) => files.filter((file) => file !== gfid));
  const own = remains.flatMap(({ gfid, files }) => files.filter((file) => file === gfid));
  const asked = [...new Set([...own, ...(await namelessHere(new Set(owners), work))])];
  const nameless = new Set(await namelessElsewhere(asked, work));
  return remains.filter(({ files }) => files.every((file) => nameless.has(file)));
}

/** Those of `gfids` that have no name on any brick. Most have one, and a single mount of the volume shows that. */
export async function namelessAmong(gfids: ReadonlySet<string>, work: WasteWork): Promise<Set<string>> {
  const { bricks, distribute } = work.graph;
  const notHere = await namelessHere(gfids, work);
  const hasOneSet = bricks.every(({ subvolume }) => subvolume === bricks[0]?.subvolume);
  const doubtful = hasOneSet ? notHere : await namelessIn(distribute, notHere, work, () => true);
  return new Set(await namelessElsewhere(doubtful, work));
}

async function namelessHere(gfids: ReadonlySet<string>, { root }: WasteWork): Promise<string[]> {
  const nameless: string[] = [];
  for (const gfid of gfids) {
    const link = await unlessMissing(lstat(`${root}/${gfidLink(gfid)}`));
    if (link === null || link.nlink === 1) nameless.push(gfid);
  }
  return nameless;
}

async function namelessElsewhere(gfids: readonly string[], work: WasteWork): Promise<readonly string[]> {
  // A brick gives the second answer for an unknown gfid.
  const isAbsent = (error: unknown): boolean => ['ENOENT', 'ESTALE'].includes(systemCodeOf(error) ?? '');
  let left = gfids;
  for (const { client } of work.graph.bricks.toSpliced(work.position, 1))
    left = await namelessIn(client, left, work, isAbsent);
  return left;
}

/** A mount does not count the gfid link among the links of a file. */
async function namelessIn(
  part: string,
  gfids: readonly string[],
  work: WasteWork,
  isAbsent: (error: unknown) => boolean,
): Promise<string[]> {
  if (gfids.length === 0) return [];
  return withMounts(work, async ({ rootOf }) => {
    const directory = `${await rootOf(part)}/.gfid`;
    const answers = await mapAtMost(lookupsAtOnce, gfids, (gfid) =>
      lstat(`${directory}/${gfid}`).then(
        (stats) => !stats.isDirectory() && stats.nlink === 0,
        (error: unknown) => isAbsent(error) || Promise.reject(error),
      ),
    );
    // After the end of the mount, every path is missing.
    await lstat(directory);
    return gfids.filter((_, at) => answers[at]);
  });
}
