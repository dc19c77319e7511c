// Orders the heal of crashed bricks: a survivor marks its recent changes, and each order of that follows a new check of the whole set.
// Marks prove nothing, so a comparison then settles the crashes (scrub-bricks.ts).
import { minuteMs } from '../../../shared/lib/time.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { type ChoreStep, type Chores, isRested } from '../cluster/chore.ts';
import type { Cluster, ClusterBrick } from '../cluster/cluster.ts';
import { hasOwnRelease } from '../cluster/cluster.ts';
import { openPlansFor } from '../cluster/plan-index.ts';
import { differencesOf, scrubsOf } from '../cluster/scrubs.ts';
import type { State } from '../cluster/state.ts';
import { listBricks } from '../cluster/wording.ts';
import { unhealed, unknownBacklog } from '../gates/heal-backlog.ts';
import { bricksWithoutRoom } from '../gates/heal-room.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { policyOf } from '../plans/policy-of.ts';
import { type CrashedSet, crashedSets, markingOf, windowStart } from '../redundancy/crashed-bricks.ts';
import { describeUnfilled, unfilledBricks } from '../redundancy/unfilled-bricks.ts';
import { isRepairing } from '../scrubs/scrub-turns.ts';
import { isAllowedBy } from './stops.ts';
import { unaskedTable } from './unasked-table.ts';

const { rests } = unaskedTable['mark-changes'];
const afterComparisonMs = 5 * minuteMs;

export function dueCrashChores(state: State, cluster: Cluster, chores: Chores): ChoreStep[] {
  return crashedSets(cluster).flatMap((set): ChoreStep[] => {
    const marker = markerOf(set);
    if (marker === undefined || whyNotMarkable(set) !== null) return [];
    const status = markingOf(set)?.status;
    if (status === 'running' || (status === 'marked' && isHealed(set)) || !mayHeal(state, set)) return [];
    if (status === 'failed' && isBeingCompared(state, set, cluster.now)) return [];
    // That repair may keep the copy of a crashed brick.
    if (status !== 'marked' && openPlansFor(state, set.volume.volume).some(isRepairing)) return [];
    const restMs = status === 'failed' ? rests.failed : status === 'marked' ? rests.usual : rests.unfinished;
    return markSteps(set, marker).filter((step) => isRested(step, chores, cluster.now, restMs));
  });
}

/** Another attempt would void the comparison, whose result an operator also needs time to accept or repair. */
function isBeingCompared(state: State, { volume, set }: CrashedSet, now: number): boolean {
  const { job, last } = scrubsOf(state, volume.volume).sets[set.index] ?? {};
  if (job?.crashes.length) return true;
  return last != null && last.crashes.length > 0 && Math.abs(now - last.endedAt) < afterComparisonMs;
}

/** Whether the heal of the set needs no further approval. */
export function mayHeal(state: State, set: CrashedSet): boolean {
  if (set.survivors.length === 0) return false;
  const policy = policyOf(state, set.volume.volume.name);
  return isApproved(set) || (whyOnlyProposed(state, set) === null && isAllowedBy('mark-changes', policy));
}

/** Why the heal needs an approval in every mode, in one sentence; null if it does not. */
export function whyOnlyProposed(state: State, crashed: CrashedSet): string | null {
  const { volume, set, doubt } = crashed;
  if (doubt !== null) return doubt;
  const { kind, redundancyCount } = volume.volume;
  if (kind === 'disperse' ? redundancyCount > 1 : set.bricks.length > 3)
    return 'the heal is untested for this type of volume';
  const overflow = whyMayOverflow(crashed);
  if (overflow !== null) return overflow;
  // A survivor may have the wrong copy. What is found after the marking has begun does not stop it.
  const differed =
    markingOf(crashed) === undefined &&
    differencesOf(state, volume).some(({ subvolume }) => subvolume === set);
  return differed ? 'the copies differed before' : null;
}

/** Why the heal may tear fragments on a full disk, in one sentence; null if it fits. */
export function whyMayOverflow({ volume: { volume }, set }: CrashedSet): string | null {
  if (volume.kind !== 'disperse') return null;
  // The heal waits for a brick that is not up, whose space is known only then.
  const bricks = bricksWithoutRoom(volume, set).filter(({ isUp }) => isUp === true);
  if (bricks.length === 0) return null;
  const remedy = bricks.some(({ freeBytes }) => freeBytes === null) ? 'check the space' : 'free up space';
  return `a heal that fills a disk can damage files, so first ${remedy} on ${listBricks(bricks)}`;
}

export function isApproved({ crashed }: CrashedSet): boolean {
  return crashed.every(({ crash }) => crash.isApproved === true);
}

/** Why the survivors of the set cannot mark their changes now, in one sentence; null if they can. */
export function whyNotMarkable(crashed: CrashedSet): string | null {
  const { volume, set, survivors } = crashed;
  const away = set.bricks.filter(({ server, isUp }) => server?.isFresh !== true || isUp !== true);
  if (away.length > 0) return `no recent report shows ${listBricks(away)} up`;
  if (markerOf(crashed) === undefined) return `the agents of ${listBricks(survivors)} need an upgrade`;
  const unfilled = unfilledBricks(set.bricks).filter((member) => survivors.includes(member));
  return whyUnsupported(volume.volume) ?? describeUnfilled(unfilled);
}

/** An arbiter does not see each write. */
function markerOf(set: CrashedSet): ClusterBrick | undefined {
  const marking = markingOf(set);
  const able = set.survivors.filter(({ brick, server }) => !brick.isArbiter && hasOwnRelease(server));
  return able.find(({ seen }) => marking !== undefined && seen?.marking === marking) ?? able[0];
}

export function isHealed({ volume: { volume }, set: { bricks } }: CrashedSet): boolean {
  return unhealed(volume.kind, bricks).length + unknownBacklog(volume.kind, bricks).length === 0;
}

function markSteps(set: CrashedSet, { server, brick }: ClusterBrick): StepOf<'mark-changes'>[] {
  if (server === null) return [];
  const { name: volume, id: volumeId } = set.volume.volume;
  const crashed = set.crashed.map(({ member, crash }) => ({
    host: member.brick.host,
    path: member.brick.path,
    crash: crash.id,
  }));
  const on = { server: server.name, volume, volumeId, path: brick.path };
  const since = windowStart(set, server);
  return [{ kind: 'mark-changes', ...on, crashed, since, ...(isApproved(set) && { isApproved: true }) }];
}
