// Joins what the bricks of a set report about the same entry. They look at different moments, so a file that is being changed can seem to
// differ. Only states that existed on all bricks at the same time prove anything.
import { memoize } from '../../../../shared/lib/memoize.ts';
import {
  type EntryName,
  entryKey,
  type HealEntry,
  type HealInspection,
} from '../../../../shared/model/report/heal-entries.ts';
import { bricksOf, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import { lateBy } from '../../cluster/server-clock.ts';

export interface Answer extends HealEntry {
  readonly member: ClusterBrick;
}

export function inspectionOf({ server, seen }: ClusterBrick): HealInspection | undefined {
  return server?.isFresh ? seen?.heals : undefined;
}

/** Whether the samples cover all pending heals. */
export function isFullyInspected(volume: ClusterVolume): boolean {
  return bricksOf(volume).every((member) => {
    const marked = inspectionOf(member)?.entries.filter(({ markedSince }) => markedSince !== null) ?? [];
    return marked.length >= (member.seen?.pendingHeals ?? 0);
  });
}

/** The answers of those `bricks` that have inspected the entry. */
export function answersAbout(name: EntryName, bricks: readonly ClusterBrick[]): Answer[] {
  const key = entryKey(name);
  return bricks.flatMap((member) => {
    const inspection = inspectionOf(member);
    const entry = inspection && entriesByKey(inspection).get(key);
    return entry === undefined ? [] : [{ ...entry, member }];
  });
}

/** As `answersAbout`, for what is at the path. A disputed name has several gfids, and a brick may have been asked with another one. */
export function answersAboutPath(name: EntryName, bricks: readonly ClusterBrick[]): Answer[] {
  return bricks.flatMap((member) => {
    const exact = answersAbout(name, [member]);
    const other = inspectionOf(member)?.entries.find(({ path }) => path !== null && path === name.path);
    return exact.length > 0 || other === undefined ? exact : [{ ...other, member }];
  });
}

/** A time of the brick's server by the coordinator's clock. */
export function ownTime({ server }: ClusterBrick, at: number): number {
  return at + (server === null ? 0 : lateBy(server.state));
}

/** How long all bricks were in their present state together, ms. Negative if that is not proven for any moment. */
export function sharedMs(
  answers: readonly Answer[],
  parts: readonly (keyof HealEntry['sameSince'])[],
): number {
  const starts = answers.flatMap(({ member, sameSince }) =>
    parts.map((part) => ownTime(member, sameSince[part])),
  );
  const ends = answers.map(({ member }) => ownTime(member, inspectionOf(member)?.startedAt ?? 0));
  return Math.min(...ends) - Math.max(...starts);
}

const entriesByKey = memoize(
  ({ entries }: HealInspection): ReadonlyMap<string, HealEntry> =>
    new Map(entries.map((entry) => [entryKey(entry), entry])),
);
