// Orders the repair of fenced bricks, which ends with their start. It proves nothing, so a comparison then settles the crashes
// (scrub-bricks.ts).
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { type ChoreStep, type Chores, isRested } from '../cluster/chore.ts';
import { brickSpec, type Cluster } from '../cluster/cluster.ts';
import { openPlansFor } from '../cluster/plan-index.ts';
import { differencesOf } from '../cluster/scrubs.ts';
import type { State } from '../cluster/state.ts';
import { listBricks } from '../cluster/wording.ts';
import { hasEndedItself } from '../gates/crash-restarts.ts';
import { stoppedBricks, whyNoForcedStart } from '../gates/forced-start.ts';
import { unhealed, unknownBacklog } from '../gates/heal-backlog.ts';
import { bricksWithoutRoom } from '../gates/heal-room.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { policyOf } from '../plans/policy-of.ts';
import {
  awaitsHeal,
  type CrashedBrick,
  type CrashedSet,
  crashedSets,
  hasCrashed,
  isFenced,
  isKeptDown,
  isMended,
  windowStart,
} from '../redundancy/crashed-bricks.ts';
import { describeUnfilled, unfilledBricks } from '../redundancy/unfilled-bricks.ts';
import { isRepairing } from '../scrubs/scrub-turns.ts';
import { isAllowedBy } from './stops.ts';
import { unaskedTable } from './unasked-table.ts';

const { rests } = unaskedTable['mend-brick'];

export function dueCrashChores(state: State, cluster: Cluster, chores: Chores): ChoreStep[] {
  return crashedSets(cluster).flatMap((set): ChoreStep[] => {
    if (whyNotMendable(cluster, set) !== null || !mayHeal(state, set)) return [];
    // One at a time, because each reads all others.
    const own = set.crashed.find(isFenced) ?? (isMended(set) && !isHealed(set) ? set.crashed[0] : undefined);
    const { problem } = own?.member.seen?.mending ?? {};
    if (own === undefined || (problem === null && isFenced(own))) return [];
    const restMs = problem ? rests.failed : isFenced(own) ? rests.unfinished : rests.usual;
    return [mendStep(set, own)].filter((step) => isRested(step, chores, cluster.now, restMs));
  });
}

/** Whether the heal of the set needs no further approval. */
export function mayHeal(state: State, set: CrashedSet): boolean {
  const policy = policyOf(state, set.volume.volume.name);
  return isApproved(set) || (whyOnlyProposed(state, set) === null && isAllowedBy('mend-brick', policy));
}

/** Why the heal needs an approval in every mode, in one sentence; null if it does not. */
export function whyOnlyProposed(state: State, crashed: CrashedSet): string | null {
  const { volume, set, doubt } = crashed;
  // The brick then starts as it is, and is no worse than the others.
  if (crashed.survivors.length === 0)
    return crashed.crashed.some(({ crash }) => crash.cause !== undefined)
      ? `${doubt}, so it would start unrepaired, and clients could read its old files`
      : null;
  if (doubt !== null) return doubt;
  const { kind, redundancyCount } = volume.volume;
  if (kind === 'disperse' ? redundancyCount > 1 : set.bricks.length > 3)
    return 'the heal is untested for this type of volume';
  const overflow = whyMayOverflow(crashed);
  if (overflow !== null) return overflow;
  // A survivor may have the wrong copy. A repair of differences may keep that of the crashed brick, and waits for its start.
  const differed =
    differencesOf(state, volume).some(({ subvolume }) => subvolume === set) ||
    (awaitsHeal(crashed) && openPlansFor(state, volume.volume).some(isRepairing));
  return differed ? 'the copies differed before' : null;
}

/** Why the heal may tear fragments on a full disk, in one sentence; null if it fits. */
export function whyMayOverflow({ volume: { volume }, set }: CrashedSet): string | null {
  if (volume.kind !== 'disperse') return null;
  // The heal waits for a brick that is down for another reason, whose space is known only then.
  const bricks = bricksWithoutRoom(volume, set).filter(({ isUp, seen }) => isUp === true || seen?.fence);
  if (bricks.length === 0) return null;
  const remedy = bricks.some(({ freeBytes }) => freeBytes === null) ? 'check the space' : 'free up space';
  return `a heal that fills a disk can damage files, so first ${remedy} on ${listBricks(bricks)}`;
}

function isApproved({ crashed }: CrashedSet): boolean {
  return crashed.every(({ crash }) => crash.isApproved === true);
}

/** Why no fenced brick of the set can be repaired and started now, in one sentence; null if one can. */
export function whyNotMendable(cluster: Cluster, { volume, set, survivors }: CrashedSet): string | null {
  const away = set.bricks.filter(
    ({ server, isUp, seen }) => server?.isFresh !== true || (isUp !== true && seen?.fence !== 'unproved'),
  );
  if (away.length > 0) return `no recent report shows ${listBricks(away)} up`;
  const [stopped] = stoppedBricks(volume).filter((member) => !hasEndedItself(member) && !isKeptDown(member));
  if (stopped !== undefined) return `its start would also start ${brickSpec(stopped.brick)}`;
  // Without survivors, only the crashed brick can fill the others.
  const unfilled =
    survivors.length === 0 ? [] : unfilledBricks(set.bricks).filter((each) => !hasCrashed(each));
  return whyUnsupported(volume.volume) ?? whyNoForcedStart(cluster, volume) ?? describeUnfilled(unfilled);
}

export function isHealed({ volume: { volume }, set: { bricks } }: CrashedSet): boolean {
  return unhealed(volume.kind, bricks).length + unknownBacklog(volume.kind, bricks).length === 0;
}

function mendStep(set: CrashedSet, { server, member, crash }: CrashedBrick): StepOf<'mend-brick'> {
  const { name: volume, id: volumeId } = set.volume.volume;
  const starts = set.set.bricks.flatMap((each) =>
    each.server === null ? [] : windowStart(set, each.server),
  );
  return {
    ...{
      kind: 'mend-brick',
      server: server.name,
      volume,
      volumeId,
      path: member.brick.path,
      crash: crash.id,
    },
    since: set.survivors.length === 0 ? null : Math.min(...starts),
    ...(isApproved(set) && { isApproved: true }),
  };
}
