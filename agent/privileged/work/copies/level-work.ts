// What the stages of the repair of differing copies share. They look at copies through mounts of single bricks, because a lookup in a set
// would already spread or delete a name.
import type { CopyChange, LevelCopies, ShownCopy } from '../../../../shared/model/plan/level-copies.ts';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { readAttributes } from '../../brick/entries/entry-attributes.ts';
import { isLinkFile } from '../../brick/entries/entry-parts.ts';
import type { SaveEdges } from '../../brick/entries/save-copy.ts';
import type { GraphBrick } from '../../gluster/parse-client-graph.ts';
import { hasGfid, type MountWork, withMounted, withMounts } from '../../mount/fresh-mounts.ts';
import { type MountEdges, partsAt } from '../../mount/volume-graph.ts';
import type { StepEdges } from '../verb.ts';
import { leave } from './file-work.ts';

export interface LevelWork extends Omit<StepEdges, 'runCommand'>, SaveEdges, MountWork {
  readonly step: LevelCopies;
  /** For mounts with other options. */
  readonly unmounted: MountEdges & Pick<StepEdges, 'clock'>;
  readonly isDispersed: boolean;
  /** How many bricks it takes to read a file. */
  readonly needed: number;
}

export const versionAttribute = 'trusted.ec.version';

/** Times pass through several conversions. */
const timeErrorMs = 2;
const mostNamed = 8;

/** The bricks of the subvolume of the step. */
export function setOf({ graph, step }: LevelWork): GraphBrick[] {
  const own = partsAt(graph, step.position);
  return graph.bricks.filter(({ subvolume }) => subvolume === own.subvolume);
}

/** Null if the brick at `position` lacks the file. */
export function withGfid<T>(
  position: number,
  gfid: string,
  work: LevelWork,
  use: (copy: BrickCopy) => T | Promise<T>,
): Promise<T | null> {
  const { client } = partsAt(work.graph, position);
  return withMounted(client, { path: null, gfid }, work, (copy) => (isLinkFile(copy) ? null : use(copy)));
}

/** The first brick, that of the step included, whose copy is not as the operator has seen it; null if there is none. */
export async function findChanged(change: CopyChange, work: LevelWork): Promise<GraphBrick | null> {
  const { path, shown, fate, witnesses } = change;
  for (const witness of [{ position: work.step.position, shown }, ...witnesses]) {
    const brick = partsAt(work.graph, witness.position);
    const { gfid } = witness.shown ?? shown;
    const place = witness.shown === null && fate.kind === 'remove' ? { path } : { path: null, gfid };
    const isSame = await withMounted(brick.client, place, work, (copy) =>
      witness.shown === null
        ? isLinkFile(copy)
        : isAsShown(copy, witness.shown) &&
          (!isLinkFile(copy) || gfid === shown.gfid || hasTarget(path, gfid, work)),
    );
    if (!(isSame ?? witness.shown === null)) return brick;
  }
  return null;
}

/** Throws MortarError if `findChanged` finds a brick. */
export async function expectUnchanged(change: CopyChange, work: LevelWork): Promise<void> {
  const brick = await findChanged(change, work);
  if (brick !== null) leave(`it has changed on ${brick.spec} since the preview`);
}

/** As `withMounts`, where the dispersed set of the step reads only the fragments of the bricks with these `indexes` in it. */
export function withFragments<T>(
  indexes: readonly number[],
  work: LevelWork,
  use: (mounted: MountWork) => Promise<T>,
): Promise<T> {
  const { subvolume } = partsAt(work.graph, work.step.position);
  // Each read would start a heal of the other fragments.
  const options = [`ec-read-mask=${indexes.join(':')}`, 'background-heals=0'];
  return withMounts(
    work.unmounted,
    use,
    options.map((option) => `--xlator-option=${subvolume}.${option}`),
  );
}

export async function versionOf(fragment: BrickCopy, { runCommand }: LevelWork): Promise<string> {
  const attributes = await readAttributes(fragment, runCommand, `^${versionAttribute}$`);
  return attributes[versionAttribute] ?? '0'.repeat(32);
}

/** An outcome has little room. */
export function firstProblems(problems: readonly string[]): string {
  const more = problems.length > mostNamed ? [`and ${problems.length - mostNamed} more`] : [];
  return [...problems.slice(0, mostNamed), ...more].join('; ');
}

/** Whether a link file leads to a file. */
async function hasTarget(path: string, gfid: string, work: LevelWork): Promise<boolean> {
  for (const { client, isArbiter } of work.graph.bricks)
    if (
      !isArbiter &&
      (await withMounted(client, { path }, work, (copy) => hasGfid(copy, gfid) && !isLinkFile(copy)))
    )
      return true;
  return false;
}

/** The time of a directory changes with the repair of its names. */
export function isUnwritten({ stats }: BrickCopy, shown: ShownCopy): boolean {
  return (
    !stats.isFile() ||
    (Number(stats.size) === shown.size && Math.abs(Number(stats.mtimeMs) - shown.mtime) <= timeErrorMs)
  );
}

function isAsShown(copy: BrickCopy, shown: ShownCopy): boolean {
  const { stats } = copy;
  return (
    isUnwritten(copy, shown) &&
    Number(stats.mode & 0o7777n) === shown.mode &&
    Number(stats.uid) === shown.uid &&
    Number(stats.gid) === shown.gid
  );
}
