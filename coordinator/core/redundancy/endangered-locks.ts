// Finds the locks that would lose their quorum without some bricks, because other bricks were restarted or replaced since they were taken.
// A second program could then get the same lock.
import { minuteMs } from '../../../shared/lib/time.ts';
import { mostLocks } from '../../../shared/model/report/locks.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { ClusterBrick } from '../cluster/cluster.ts';
import { listBricks, listed } from '../cluster/wording.ts';
import { neededBricks } from './needed-bricks.ts';

/** The bricks of a subvolume, of which some are about to be restarted or replaced. */
export interface Departure {
  readonly volume: Volume;
  readonly bricks: readonly ClusterBrick[];
  readonly leaving: readonly ClusterBrick[];
  /** Earlier lists do not count, ms since 1970. */
  readonly since?: number;
}

export const relistMs = minuteMs;
const validMs = 3 * minuteMs;
const mostNamed = 3;

/** A brick that is down has no locks to lose, and one without copies takes its files offline anyway. */
function bricksAtStake({ bricks, leaving }: Departure): ClusterBrick[] {
  const up = bricks.filter(({ isUp, server }) => isUp === true && server?.isFresh);
  return up.some((member) => leaving.includes(member)) && up.length > 1 ? up : [];
}

/** The bricks whose list is missing, or older than `ageMs`. */
export function unlistedBricks(departure: Departure, now: number, ageMs: number): ClusterBrick[] {
  const limitMs = Math.min(ageMs, Math.abs(now - (departure.since ?? 0)));
  return bricksAtStake(departure).filter(
    ({ seen }) => seen?.locks !== undefined && Math.abs(now - (seen.locks?.askedAt ?? 0)) > limitMs,
  );
}

/** The list of a leaving brick is not awaited, because it may hang. */
export function whyLocksUnknown(departure: Departure, now: number): string | null {
  const unlisted = unlistedBricks(departure, now, validMs).filter(
    (member) => !departure.leaving.includes(member),
  );
  return unlisted.length === 0 ? null : `the locks on ${listBricks(unlisted)} are not listed yet`;
}

/** Names the locks by the last lists, in one sentence; null if there are none. */
export function whyLocksLost(departure: Departure): string | null {
  const { volume, bricks, leaving } = departure;
  const up = bricksAtStake(departure);
  const staying = up.filter((member) => !leaving.includes(member));
  if (staying.some(({ seen }) => !seen?.locks)) return null;
  const failed = staying.filter(({ seen }) => seen?.locks?.oldest === null);
  if (failed.length > 0)
    return `locks in ${volume.name} may lose their quorum: those on ${listBricks(failed)} cannot be listed`;
  const holds = ({ seen }: ClusterBrick, id: string): boolean =>
    seen?.locks?.oldest?.some((lock) => lock.id === id) ?? true;
  // Full lists can end at different locks.
  const judged = up.flatMap(({ seen }) => seen?.locks?.oldest?.slice(0, mostLocks / 2) ?? []);
  const lost = judged.filter(({ id, isLasting }) => {
    const holders = staying.filter((member) => holds(member, id));
    const needed = neededBricks(volume, holders[0] === bricks[0]);
    return isLasting && holders.length < needed && leaving.some((member) => holds(member, id));
  });
  const names = [...new Map(lost.map(({ id, words }) => [id, words])).values()];
  if (names.length === 0) return null;
  const shown = names.length > mostNamed ? [...names.slice(0, mostNamed), 'more'] : names;
  return `locks in ${volume.name} would lose their quorum, so other programs could get them too: ${listed(shown)}`;
}
