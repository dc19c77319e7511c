// Joins the differences of a subvolume that only make sense together: the names of one file, and the files of one name.
import { rootGfid } from '../../../../../shared/model/entry-names.ts';
import type { ShownCopy } from '../../../../../shared/model/plan/level-copies.ts';
import type { Difference, ScrubCopy } from '../../../../../shared/model/report/scrub.ts';
import type { ClusterBrick } from '../../../cluster/cluster.ts';

/** One subvolume, and how its copies are judged. */
export interface CopySet {
  readonly bricks: readonly ClusterBrick[];
  /** The position of its first brick in the volume. */
  readonly first: number;
  /** How many bricks it takes to read a file. */
  readonly needed: number;
  readonly isDispersed: boolean;
  /** Times that differ by less are equal, ms. */
  readonly timeErrorMs: number;
}

/** What one brick has under one name. */
export interface Holding {
  readonly difference: Difference;
  /** As steps have it. */
  readonly path: string;
  /** The index of the brick in its set. */
  readonly at: number;
  readonly copy: ScrubCopy;
  readonly gfid: string;
}

export interface DifferingFile {
  readonly set: CopySet;
  readonly differences: readonly Difference[];
}

export function differingFiles(set: CopySet, differences: readonly Difference[]): DifferingFile[] {
  const files = new Set<Difference[]>();
  const byGfid = new Map<string, Difference[]>();
  for (const difference of differences) {
    const related = new Set(gfidsIn(difference).flatMap((gfid) => [byGfid.get(gfid) ?? []]));
    const joined = [...[...related].flat(), difference];
    for (const file of related) files.delete(file);
    files.add(joined);
    for (const gfid of joined.flatMap(gfidsIn)) byGfid.set(gfid, joined);
  }
  return [...files].map((own) => ({ set, differences: own }));
}

/** With link files, but without entries that have no gfid. */
export function holdingsOf({ differences }: DifferingFile): Holding[] {
  return differences.flatMap((difference) =>
    difference.copies.flatMap((copy, at) => {
      const gfid = copy && gfidOf(copy, difference);
      return copy && gfid ? { difference, path: stepPath(difference.path), at, copy, gfid } : [];
    }),
  );
}

export function shownOf({ copy: { type, size, mode, uid, gid, mtime }, gfid }: Holding): ShownCopy {
  return { type, gfid, size, mode, uid, gid, mtime };
}

export function stepPath(path: string): string {
  return path.slice(1) || '.';
}

export function isArbiter({ at }: Pick<Holding, 'at'>, set: CopySet): boolean {
  return set.bricks[at]?.brick.isArbiter === true;
}

/** Whether the file of `holdings`, which have one gfid, can be served. An arbiter has the whole of a link or a device. */
export function isReadable(holdings: readonly Holding[], set: CopySet): boolean {
  const whole = holdings.filter(
    (each) => !isArbiter(each, set) || each.copy.type === 'link' || each.copy.type === 'special',
  );
  return new Set(whole.map(({ at }) => at)).size >= set.needed;
}

function gfidOf({ gfid }: ScrubCopy, { path }: Difference): string | null {
  return path === '/' ? rootGfid : gfid;
}

function gfidsIn({ copies }: Difference): string[] {
  return copies.flatMap((copy) => (copy?.isLinkFile ? [] : (copy?.gfid ?? [])));
}
