// A heal of a dispersed subvolume can leave wrong fragments without a mark (hazards/fragments-torn.ts). So a scrub is owed from the moment
// that a brick misses writes, until one that began after its return has judged what was healed.
import { backoffMs } from '../../../shared/lib/backoff.ts';
import { isSameJson } from '../../../shared/lib/same-json.ts';
import { hourMs, minuteMs } from '../../../shared/lib/time.ts';
import type { OwedScrub, ScrubJob, SetScrubs } from '../../../shared/model/volume/scrub-record.ts';
import { isUnavailable } from '../cluster/brick-port.ts';
import type { ClusterBrick, ClusterVolume, Subvolume } from '../cluster/cluster.ts';
import { awaitsSecondLook, covers } from '../cluster/scrubs.ts';
import { lateBy } from '../cluster/server-clock.ts';
import { isBehind } from '../gates/count-copies.ts';
import { newJob, type Occasion } from './next-job.ts';
import { isRepairing } from './scrub-turns.ts';

/** The first and the longest wait after a scrub that has failed, or has met pending heals. */
const rests = [15_000, hourMs] as const;

/** The bricks of a dispersed subvolume that GlusterFS must heal. */
export function missingWrites({ volume }: ClusterVolume, { bricks }: Subvolume): ClusterBrick[] {
  if (volume.kind !== 'disperse' || volume.status !== 'started') return [];
  const hasMarks = bricks.some(({ isUp, seen }) => isUp === true && seen?.pendingHeals);
  // After an outage that the coordinator has not seen, or on a full disk.
  const needsHeal = bricks.filter(({ seen }) => seen?.isOnlyBusy === false).length > 1;
  return bricks.filter(
    (member) =>
      member.isRebuilding ||
      (isUnavailable(member)
        ? hasMarks
        : needsHeal && !member.isUnchecked && isBehind('disperse', member, bricks)),
  );
}

/** `set` with what it owes now. It is the same object if nothing has changed. */
export function withOwedScrub(
  set: SetScrubs,
  volume: ClusterVolume,
  { subvolume, now }: Occasion,
): SetScrubs {
  const { owed, ...rest } = set;
  const { bricks } = subvolume;
  const missing = missingWrites(volume, subvolume);
  if (missing.length > 0) {
    const healed = [...new Set([...(owed?.healed ?? []), ...missing.map((each) => bricks.indexOf(each))])];
    // A heal changes the ctime of a file on all bricks, each by its own clock.
    const lateMs = Math.max(0, ...bricks.map(({ server }) => (server === null ? 0 : lateBy(server.state))));
    const { since = Math.max(0, Math.floor(now - lateMs - minuteMs)) } = owed ?? {};
    const next = { since: missing.some((each) => each.isRebuilding) ? null : since, healed };
    const job = set.job?.reason === 'heal' ? null : set.job;
    return isSameJson(next, owed) ? set : { ...set, job, owed: next };
  }
  if (owed === undefined) return set;
  if (owed.backAt !== undefined) return isPaid(set, owed) && !awaitsSecondLook(set) ? rest : set;
  return bricks.every(({ isUp }) => isUp === true) ? { ...set, owed: { ...owed, backAt: now } } : set;
}

/** The scrub that a set without a job owes now; null if none is due. */
export function owedJob(set: SetScrubs, { crashed, plans, now }: Occasion): ScrubJob | null {
  const { owed, last } = set;
  if (owed?.backAt === undefined || crashed !== undefined || plans.some(isRepairing)) return null;
  // Another scrub would withdraw the differences that await their repair.
  if (set.found !== null && last !== null && last.askedAt >= owed.backAt) return null;
  const isRepeat = last?.reason === 'heal' && last.askedAt >= owed.backAt;
  if (isRepeat && Math.abs(now - last.endedAt) < backoffMs(last.repeats, ...rests)) return null;
  const job = newJob(set, { readsContent: true, since: owed.since }, 'heal', now);
  return { ...job, repeats: isRepeat ? Math.min(last.repeats + 1, 20) : 0 };
}

/** Files that are written all the time are never judged. Differences have their own finding, and an operator may cancel the scrub. */
function isPaid({ last }: SetScrubs, { since, backAt = Infinity }: OwedScrub): boolean {
  if (last === null || last.leastRound > 1 || last.askedAt < backAt) return false;
  if (!covers(last, { readsContent: true, since })) return false;
  return last.result === null ? last.problem === null : last.result.healing.count === 0;
}
