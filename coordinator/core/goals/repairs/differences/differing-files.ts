// Joins the differences that only make sense together: the names of one file, and the files of one name, on any subvolume.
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

export interface PlacedDifference extends Difference {
  readonly set: CopySet;
}

/** What one brick has under one name. */
export interface Holding {
  readonly difference: PlacedDifference;
  readonly member: ClusterBrick;
  /** Of the brick, in the volume and in its set. */
  readonly position: number;
  readonly at: number;
  /** As steps have it. */
  readonly path: string;
  readonly copy: ScrubCopy;
  readonly gfid: string;
}

export interface DifferingFile {
  readonly differences: readonly PlacedDifference[];
}

export function differingFiles(differences: readonly PlacedDifference[]): DifferingFile[] {
  const files = new Set<PlacedDifference[]>();
  const byKey = new Map<string, PlacedDifference[]>();
  for (const difference of differences) {
    const related = new Set(keysOf(difference).map((key) => byKey.get(key) ?? []));
    const joined = [...[...related].flat(), difference];
    for (const file of related) files.delete(file);
    files.add(joined);
    for (const key of joined.flatMap(keysOf)) byKey.set(key, joined);
  }
  return [...files].map((own) => ({ differences: own }));
}

/** With link files, but without entries that have no gfid. */
export function holdingsOf({ differences }: DifferingFile): Holding[] {
  return differences.flatMap((difference) =>
    difference.set.bricks.flatMap((member, at) => {
      const copy = difference.copies[at];
      const gfid = difference.path === '/' ? rootGfid : copy?.gfid;
      const place = { member, position: difference.set.first + at, at, path: stepPath(difference.path) };
      return copy && gfid ? { difference, ...place, copy, gfid } : [];
    }),
  );
}

export function shownOf({ copy: { type, size, mode, uid, gid, mtime }, gfid }: Holding): ShownCopy {
  return { type, gfid, size, mode, uid, gid, mtime };
}

export function stepPath(path: string): string {
  return path.slice(1) || '.';
}

export function isArbiter({ member }: Holding): boolean {
  return member.brick.isArbiter;
}

/** Whether the subvolume of `holding` can serve its file. An arbiter has the whole of a link or a device. */
export function isReadable({ gfid, difference: { set } }: Holding, all: readonly Holding[]): boolean {
  const whole = all.filter(
    (each) =>
      each.gfid === gfid &&
      each.difference.set === set &&
      !each.copy.isLinkFile &&
      (!isArbiter(each) || each.copy.type === 'link' || each.copy.type === 'special'),
  );
  return new Set(whole.map(({ at }) => at)).size >= set.needed;
}

function keysOf({ path, copies }: Difference): string[] {
  return [path, ...copies.flatMap((copy) => copy?.gfid ?? [])];
}
