// The rule of a heal step, which heals one brick from the others of its set. It is done when reports from after the order show that every
// brick of the set is up, none has pending heals (gates/heal-backlog.ts), the brick's root directory is healed, and the brick holds as much
// as the others.

import { backoffMs } from '../../../../shared/lib/backoff.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { includesBrick } from '../../../../shared/model/plan/brick-name.ts';
import { ticketLifeMs } from '../../../../shared/model/plan/order.ts';
import type { StepProgress } from '../../../../shared/model/plan/plan.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { lingeringMs } from '../../../../shared/model/report/brick.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import {
  brickSpec,
  type Cluster,
  type ClusterBrick,
  serverNamed,
  volumeById,
} from '../../cluster/cluster.ts';
import { ageOf, changesSeenAt } from '../../cluster/server-clock.ts';
import { listBricks } from '../../cluster/wording.ts';
import { unhealed } from '../../gates/heal-backlog.ts';
import { withoutDeadEnds } from '../../gates/marks-of-dead.ts';
import { type BrickInSet, findBrick } from '../../redundancy/brick-in-set.ts';
import { whyHealingOff } from '../../redundancy/heal-daemons.ts';
import { filledShare, holdsUnderHalf, lastCounted } from '../../redundancy/unfilled-bricks.ts';
import { observeFullDisk } from '../full-heal-disk.ts';
import { latestPossibleEnd } from '../latest-possible-end.ts';
import {
  failed,
  running,
  type StepObservation,
  type StepRule,
  unknown,
  type WorkDone,
} from '../step-rule.ts';
import { whyDaemonStaysDown } from '../stopped-daemons.ts';

type Heal = StepOf<'heal'>;

/**
 * Tolerated difference for files that were created or deleted between two inspections, which are seconds apart. For a few files, at most a
 * quarter.
 */
const entriesApart = 8;
const shareOfFew = 0.25;
const shareApart = 0.02;

/** Both kinds of reminders end after about half an hour. GlusterFS then continues a paused heal every ten minutes. */
const mostFullReminders = 5;
const mostIndexReminders = 20;
const indexReminderMs = 10_000;
/** A heal does not continue without its daemons, so a few more reminders are reserved for starting them. */
const mostDaemonReminders = mostIndexReminders + 5;
const daemonReminderMs = 5 * minuteMs;

/** It does not wait for the maintenance window: a copy is missing until it is done, and Gluster starts the heal automatically anyway. */
export const healRule: StepRule<'heal'> = {
  outcomeDone: 'starts',
  repeatAfterMs: (...seen) => Math.min(remindAfterMs(...seen), startDaemonAfterMs(...seen)),
  isWholeAtAnyTime: true,

  observe(step, cluster, progress) {
    const set = findSet(step, cluster);
    const spec = brickSpec(step.brick);
    if (set === undefined) return observeMissing(step, cluster, progress);
    const { volume, member, others, bricks } = set;
    if (volume.status === 'stopped')
      return unknown(`${volume.name} is stopped. To continue the heal: gluster volume start ${volume.name}`);
    if (progress.orderedAt !== null && others.every(isSeenUp) && isDown(member))
      return observeFullDisk(step, member, cluster.now) ?? observeDown(spec, set);
    const blind = bricks.filter((each) => !isSeenUp(each));
    if (blind.length > 0)
      return unknown(`the state and the pending heals of ${listBricks(blind)} are unknown`);
    // Reports from before the order prove nothing: the replacement itself leaves marks.
    if (progress.orderedAt === null) return { kind: 'absent' };
    const since = progress.firstOrderedAt ?? progress.orderedAt;
    // A restart sets new marks on the other bricks, so their reports must be newer than that of the new brick, or than the restart's end.
    // Always requiring the former would keep a busy volume waiting: the older report of the new brick counts fewer files.
    const { restartedAt } = progress;
    const least =
      restartedAt === undefined
        ? 0
        : Math.min(bricksSeenAt(member), latestPossibleEnd(restartedAt + ticketLifeMs));
    const isOld = (each: ClusterBrick) => bricksSeenAt(each) <= since || bricksSeenAt(each) < least;
    if (bricks.some(isOld)) return running(`waiting for new reports about the subvolume of ${spec}`);
    const observed = lookAtSet(spec, set, since);
    if (observed.kind !== 'running') return observed;
    return observeFullDisk(step, member, cluster.now) ?? running(whyHealingOff(volume) ?? observed.sentence);
  },

  witnesses: (step, cluster) => findSet(step, cluster)?.bricks.flatMap(({ server }) => server ?? []) ?? [],
  whyNotYet: () => null,
  followUp: (step) =>
    step.daemonsToStart === undefined ? null : { ...step, beginsAnew: false, isHealed: true },
  awaitsOperator(step, cluster, { refusals = 0 }) {
    const set = findSet(step, cluster);
    if (set === undefined || isDown(set.member)) return null;
    return whyHealingOff(set.volume) ?? (refusals > 1 ? whyDaemonStaysDown(step, cluster) : null);
  },
  workDone,
};

/**
 * The self-heal daemons lose requests while they restart. If two of them share the work on one directory, both can also stop after it, for
 * ten minutes. Requesting an index heal costs little, unlike a full heal or a restart of the brick.
 */
function remindAfterMs(step: Heal, cluster: Cluster, progress: StepProgress): number {
  const { reminders = 0 } = progress;
  const isRestart = restartsHeal(step, cluster, progress);
  const afterFullHealMs = reminders < mostFullReminders ? backoffMs(reminders, minuteMs) : Infinity;
  if (findSet(step, cluster)?.volume.kind === 'disperse') return afterFullHealMs;
  if (reminders >= mostIndexReminders) return Infinity;
  return Math.max(indexReminderMs * (reminders + 1), isRestart ? minuteMs : 0);
}

function startDaemonAfterMs(step: Heal, _: Cluster, { reminders = 0 }: StepProgress): number {
  if (reminders >= mostDaemonReminders) return Infinity;
  return step.daemonsToStart?.some(({ volumeId }) => volumeId === step.volumeId)
    ? daemonReminderMs
    : Infinity;
}

interface HealedSet extends BrickInSet {
  readonly volume: Volume;
  /** The healed brick, then the others. */
  readonly bricks: readonly ClusterBrick[];
}

export function findSet(step: Heal, cluster: Cluster): HealedSet | undefined {
  const volume = volumeById(cluster, step.volumeId);
  const found = volume && findBrick(volume, step.brick);
  return volume && found && { ...found, volume: volume.volume, bricks: [found.member, ...found.others] };
}

/** Only a report from after the step began counts, because a cached one may be older than the replacement. */
function observeMissing(
  step: Heal,
  cluster: Cluster,
  { firstOrderedAt, stalled }: StepProgress,
): StepObservation {
  const spec = brickSpec(step.brick);
  const server = serverNamed(cluster, step.server);
  const bricks = server?.gluster?.volumes.find(({ id }) => id === step.volumeId)?.bricks;
  const isNew =
    server?.isFresh === true && changesSeenAt(server.state) > (firstOrderedAt ?? stalled?.since ?? Infinity);
  return isNew && bricks !== undefined && !includesBrick(bricks, step.brick)
    ? failed(`${spec} was removed from ${step.volume} by another operator or program`)
    : unknown(`no server knows ${spec}`);
}

/** The order that restarts the heal may have been cut off half-way. The next one starts the brick, if it may restart the heal. */
function observeDown(spec: string, set: HealedSet): StepObservation {
  return set.volume.kind === 'disperse' || isSource(set)
    ? unknown(`${spec} is down. To continue its heal: gluster volume start ${set.volume.name} force`)
    : { kind: 'absent' };
}

/** Whether the new brick may have data that another one lacks. */
function isSource({ member, others }: HealedSet): boolean {
  // A beat shows the end of the process before the next report has its last marks.
  if (isDown(member) && member.seen?.pid !== null) return true;
  return member.seen?.pendingHeals !== 0 || others.some((other) => holdsUnderHalf(other, member));
}

export function isSeenUp(member: ClusterBrick): boolean {
  return member.server?.isFresh === true && member.isUp === true && member.seen?.pendingHeals != null;
}

function lookAtSet(
  spec: string,
  { volume, member, others, bricks }: HealedSet,
  since: number,
): StepObservation {
  const counted = bricks.map(withoutDeadEnds);
  if (unhealed(volume.kind, counted).length > 0) return running(`${spec} is being healed`);
  // Pending heals and files in flight look the same until `lingeringMs` have passed, so until then no marks may be left at all.
  const isEarly = bricks.some((each) => bricksSeenAt(each) <= since + lingeringMs);
  if (isEarly && counted.some(({ seen }) => seen?.pendingHeals !== 0))
    return running(`waiting until the heal indices of the subvolume of ${spec} are empty`);
  if (member.seen?.isRootDirty === true) return running(`the root directory of ${spec} is not healed yet`);
  const fuller = others.filter((other) => holdsLess(member, other));
  if (fuller.length === 0) return { kind: 'shown', note: null };
  return running(`there are no pending heals, but ${spec} has less data than ${listBricks(fuller)}`);
}

/**
 * Whether the brick holds less than `other`, by the last part that was counted on both. This
 * check is necessary because the index of a set with a new, still empty brick was seen without entries for most of a minute, and forever if
 * the heal was forgotten (isForgotten).
 */
function holdsLess(member: ClusterBrick, other: ClusterBrick): boolean {
  if (member.seen?.held === null || other.seen?.held === null) return true;
  const { count = 0, wanted = 0 } = lastCounted(member, other);
  const apart = Math.min(entriesApart, Math.floor(wanted * shareOfFew)) + wanted * shareApart;
  return count + apart < wanted;
}

function workDone(step: Heal, cluster: Cluster): WorkDone | null {
  const set = findSet(step, cluster);
  if (set === undefined) return null;
  const counts = set.bricks.map(({ seen }) => seen?.pendingHeals ?? null);
  const pending = counts.includes(null) ? null : Math.max(...counts.map((count) => count ?? 0));
  return { files: null, bytes: null, pending, share: filledShare(set.member, set.bricks) };
}

/**
 * Whether the next order restarts the heal, which takes the new brick offline and marks it as outdated. The first order does so as a
 * precaution. But it can come hours after the replacement, when the brick is healed or has data that the others lack.
 */
export function restartsHeal(step: Heal, cluster: Cluster, progress: StepProgress): boolean {
  const set = findSet(step, cluster);
  if (set === undefined || isSource(set)) return false;
  if (progress.attempts > 0) return isForgotten(set, progress);
  const { member, others } = set;
  return member.seen?.isRootDirty !== false || others.some((other) => holdsLess(member, other));
}

/**
 * Whether Gluster has forgotten the heal: the root directory of the new brick is still waiting for its content, and no other brick has a mark
 * that would start the heal. On real servers this happened to two of four replacements of a live brick right after the start of its volume.
 *
 * Uses only what was reported for the whole set since the heal was ordered; false if a report is missing or something is unknown. A
 * heal usually begins with the fix (agent/privileged/work/volumes/heal.ts), but the order may have been cut off, or the mark lost again.
 */
function isForgotten({ member, others, bricks }: HealedSet, { orderedAt }: StepProgress): boolean {
  if (orderedAt === null || bricks.some((each) => bricksSeenAt(each) <= orderedAt)) return false;
  if (isDown(member)) return true;
  return member.seen?.isRootDirty === true && others.every(({ seen }) => seen?.isRootMarked === false);
}

/** A new brick is down between the two commands that restart its heal, and only the next order starts it again. */
function isDown({ server, isUp }: ClusterBrick): boolean {
  return server?.isFresh === true && isUp === false;
}

/** When the brick was inspected, on the coordinator's clock: the age that its section had when the report was sent is subtracted. */
function bricksSeenAt({ server }: ClusterBrick): number {
  if (server === null) return 0;
  const { report, reportAt } = server.state;
  const { bricks } = report.sections;
  return bricks.kind === 'seen' ? reportAt - ageOf(bricks, report.sentAt) : 0;
}
