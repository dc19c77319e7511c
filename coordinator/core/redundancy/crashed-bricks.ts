// Finds the bricks whose copies are unproved after a crash, and whether the other bricks of their set can be trusted to heal them.
import { memoize } from '../../../shared/lib/memoize.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { BrickCrash } from '../../../shared/model/report/crash.ts';
import type { Cluster, ClusterBrick, ClusterServer, ClusterVolume, Subvolume } from '../cluster/cluster.ts';
import { lateBy } from '../cluster/server-clock.ts';
import { listBricks } from '../cluster/wording.ts';
import { toleratedLosses } from './brick-in-set.ts';

export interface CrashedBrick {
  readonly member: ClusterBrick;
  readonly server: ClusterServer;
  readonly crash: BrickCrash;
}

export interface CrashedSet {
  readonly volume: ClusterVolume;
  readonly set: Subvolume;
  /** At least one. */
  readonly crashed: readonly CrashedBrick[];
  /** The filled bricks without a known crash, if they have all files; otherwise none. They may be down. */
  readonly survivors: readonly ClusterBrick[];
  /** Why the survivors may lack what a crashed brick has, in one sentence; null if they stayed up and were complete. */
  readonly doubt: string | null;
}

export function hasCrashed({ seen }: Pick<ClusterBrick, 'seen'>): boolean {
  return seen?.crash !== undefined;
}

/** Those of all started volumes. */
export const crashedSets = memoize(({ servers, volumes }: Cluster): readonly CrashedSet[] =>
  servers.some(({ bricks }) => bricks.some(({ crash }) => crash !== undefined))
    ? volumes.flatMap((volume) => (volume.volume.status === 'started' ? crashedSetsOf(volume) : []))
    : [],
);

export function crashedSetsOf(volume: ClusterVolume): CrashedSet[] {
  return volume.subvolumes.flatMap((set) => {
    const crashed = set.bricks.flatMap((member) => {
      const { server, seen } = member;
      return server !== null && seen?.crash !== undefined ? { member, server, crash: seen.crash } : [];
    });
    if (crashed.length === 0) return [];
    const others = set.bricks.filter(
      (member) => !hasCrashed(member) && !member.isRebuilding && !member.staysUnfilled,
    );
    const survivors = toleratedLosses(volume.volume, others) >= 0 ? others : [];
    return { volume, set, crashed, survivors, doubt: findDoubt(volume, crashed, survivors) };
  });
}

/** From when on changes may be lost, in ms since 1970 by the clock of `server`. */
export function windowStart({ crashed }: CrashedSet, server: ClusterServer): number {
  // The clock of a crashed server may have been right before its boot, and wrong after it.
  const times = crashed.flatMap(({ crash: { since }, server: own }) => [
    since,
    onClockOf(server, since, own),
  ]);
  return Math.max(0, Math.floor(Math.min(...times)));
}

/** Whether a crashed brick is still kept down. Until it has started, nothing can be compared. */
export function awaitsHeal({ crashed }: CrashedSet): boolean {
  return crashed.some(isFenced);
}

export function isFenced({ member }: CrashedBrick): boolean {
  return member.seen?.fence === 'unproved';
}

/** Whether the brick is down for its repair. That ends with its start, some seconds after the end of its fence. */
export function isKeptDown({ seen }: ClusterBrick): boolean {
  return seen?.crash !== undefined && (seen.fence === 'unproved' || seen.mending?.problem === null);
}

export function isMended({ crashed }: CrashedSet): boolean {
  return crashed.every(({ crash }) => crash.isMended === true);
}

/** The chores that end the crashes of a set whose copies are proved. */
export function settleSteps({ volume: { volume }, crashed }: CrashedSet): StepOf<'settle-crash'>[] {
  return crashed.map(({ member, server, crash }) => ({
    kind: 'settle-crash',
    server: server.name,
    volume: volume.name,
    volumeId: volume.id,
    path: member.brick.path,
    crash: crash.id,
  }));
}

/** One sentence for the gates; null if none of `bricks` has crashed. */
export function describeCrashed(bricks: readonly ClusterBrick[]): string | null {
  const crashed = bricks.filter(hasCrashed);
  if (crashed.length === 0) return null;
  return `the copies on ${listBricks(crashed)} are unchecked after a crash (to see why: mortar health)`;
}

function findDoubt(
  { volume }: ClusterVolume,
  crashed: readonly CrashedBrick[],
  survivors: readonly ClusterBrick[],
): string | null {
  if (survivors.length === 0) return 'no complete copy is free of a crash';
  // Together they may have confirmed writes that no survivor has seen.
  if (crashed.length > 1) return 'more than one brick of a subvolume crashed';
  const ahead = crashed.filter(({ crash }) => crash.hadPendingHeals).map(({ member }) => member);
  // There, each file that is being written has a mark, and one fragment alone is no copy.
  if (ahead.length > 0 && volume.kind !== 'disperse')
    return `${listBricks(ahead)} had pending heals before the crash`;
  const tampered = [...crashed.map(({ member }) => member), ...survivors].filter(
    ({ seen }) => seen?.walk?.tampered[0] ?? seen?.hasCorruptFiles,
  );
  if (tampered.length > 0)
    return `files of ${listBricks(tampered)} are corrupt, or were changed outside GlusterFS`;
  const unwatched = survivors.filter(({ server }) => server === null);
  if (unwatched.length > 0) return `no agent reports whether ${listBricks(unwatched)} crashed, too`;
  // With a quorum, a survivor has taken part in every write.
  if (survivors.length > 1 && (volume.options['cluster.quorum-type'] ?? 'auto') === 'auto') return null;
  const restarted = survivors.filter(({ server, seen }) =>
    crashed.some(
      ({ crash, server: own }) =>
        server !== null && (seen?.restartedAt ?? 0) > Math.min(crash.at, onClockOf(server, crash.at, own)),
    ),
  );
  return restarted.length === 0 ? null : `${listBricks(restarted)} did not stay up`;
}

function onClockOf(server: ClusterServer, time: number, source: ClusterServer): number {
  return time + lateBy(source.state) - lateBy(server.state);
}
