// Orders the tasks of the scrubs that have their turn, pauses the others, and deletes lists that are no longer needed. It also ends the
// crashes that a scrub has proved harmless.

import { hourMs } from '../../../shared/lib/time.ts';
import { type ScrubBrick, scrubStage } from '../../../shared/model/plan/scrub-steps.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { EndedJob } from '../../../shared/model/volume/scrub-record.ts';
import { type Chores, isPending, isRested, subjectOf } from '../cluster/chore.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { volumeById } from '../cluster/cluster.ts';
import { membersAmong } from '../cluster/members.ts';
import { countUnjudged, isProof, partsOf, scrubsOf } from '../cluster/scrubs.ts';
import type { State } from '../cluster/state.ts';
import {
  type CrashedSet,
  crashedSets,
  crashedSetsOf,
  isMended,
  settleSteps,
} from '../redundancy/crashed-bricks.ts';
import { hasAll } from '../scrubs/next-job.ts';
import { rateOf, scrubTurns, type Turn } from '../scrubs/scrub-turns.ts';
import { isHealed } from './heal-crashes.ts';
import { unaskedTable } from './unasked-table.ts';

/** Nothing can be checked without copies. The finding lasts long enough for every kind of alert. */
const withoutCopiesMs = hourMs;

export function dueScrubTasks(state: State, cluster: Cluster, chores: Chores): ScrubBrick[] {
  const tasks = scrubTurns(state, cluster).flatMap((turn) => tasksOf(turn, state));
  // A `close` deletes the lists of a brick. Its volume may be gone.
  const closes = membersAmong(cluster.servers).flatMap(({ name: server, gluster }) =>
    (gluster.scrubs ?? []).flatMap(({ id, volume, volumeId, path, running }): ScrubBrick[] => {
      const whole = volumeById(cluster, volumeId);
      if (running === 'close' || (whole !== undefined && isNeeded(id, whole, state))) return [];
      return [{ kind: 'scrub-brick', server, volume, volumeId, path, task: 'close', scrub: id }];
    }),
  );
  return [...tasks, ...closes].filter((task) => !isSent(task, chores, cluster.now));
}

/** Whether the brick has this order already, and its report may not show that yet. */
function isSent(task: ScrubBrick, chores: Chores, now: number): boolean {
  const last = chores.get(subjectOf(task));
  const jobOf = (step: ScrubBrick): string => `${step.scrub} ${step.task} ${step.scope?.round}`;
  if (last?.order.step.kind !== 'scrub-brick' || jobOf(last.order.step) !== jobOf(task)) return false;
  const { rests } = unaskedTable['scrub-brick'];
  // A brick may refuse a `close` for ever, and nothing else ends the attempts.
  const isInVain = task.task === 'close' && last.outcome !== null && last.outcome.kind !== 'busy';
  return isPending(last, now) || now - last.order.issuedAt < (isInVain ? rests.failed : rests.unfinished);
}

function tasksOf(turn: Turn, state: State): ScrubBrick[] {
  const { subvolume, job, whyWaits } = turn;
  const { name, id, arbiterCount, redundancyCount } = turn.volume.volume;
  const bytesPerSecond = rateOf(state, turn.volume.volume, job.reason);
  const parts = partsOf(subvolume, job.id);
  const stage = scrubStage(parts, job.leastRound);
  const bricks = subvolume.bricks.map(({ brick: { host, path } }, at) => ({
    host,
    path,
    key: parts[at]?.key ?? null,
  }));
  return subvolume.bricks.flatMap(({ server, brick: { path } }, position): ScrubBrick[] => {
    if (!server?.isFresh || stage.task === null) return [];
    const step = { kind: 'scrub-brick', server: server.name, volume: name, volumeId: id, path } as const;
    const { running, bytesPerSecond: rate = bytesPerSecond } = parts[position] ?? {};
    if (running) {
      const mustStop =
        whyWaits !== null || (running === 'list' && stage.round === 1 && rate !== bytesPerSecond);
      return mustStop && running !== 'close' ? [{ ...step, scrub: job.id, task: 'pause' }] : [];
    }
    if (whyWaits !== null || !stage.positions.includes(position)) return [];
    const { readsContent, since } = job;
    const shape = { hasArbiter: arbiterCount > 0, redundancy: redundancyCount, bricks, position };
    const scope = { readsContent, since, bytesPerSecond, ...shape, round: stage.round };
    return [{ ...step, scrub: job.id, task: stage.task, scope }];
  });
}

/** The lists stay while a repair or a crash needs another look at them. */
function isNeeded(id: string, whole: ClusterVolume, state: State): boolean {
  return scrubsOf(state, whole.volume).sets.some(({ job, last, found }, at) => {
    if (job?.id === id) return true;
    if (last?.id !== id || last.result === null) return false;
    return found !== null || (!isProof(last) && last.crashes.length > 0 && mayHaveCrash(whole, at));
  });
}

function mayHaveCrash(volume: CrashedSet['volume'], index: number): boolean {
  const isUnknown = volume.subvolumes[index]?.bricks.some(({ seen }) => seen === null);
  return isUnknown === true || crashedSetsOf(volume).some(({ set }) => set.index === index);
}

export function dueSettlements(state: State, cluster: Cluster, chores: Chores): StepOf<'settle-crash'>[] {
  const { now } = cluster;
  return crashedSets(cluster)
    .filter((crashed) => mayEnd(state, crashed, now))
    .flatMap(settleSteps)
    .filter((step) => isRested(step, chores, now, unaskedTable['settle-crash'].rests.unfinished));
}

/** A growing log is never judged. Its heal is trusted if it came from undoubted survivors, and all other names are equal. */
function isOnlyBusy({ result }: EndedJob, crashed: CrashedSet): boolean {
  if (result === null || result.differing > 0 || result.unconfirmed) return false;
  if (countUnjudged(result) > result.busy.count) return false;
  return crashed.doubt === null && isMended(crashed) && isHealed(crashed);
}

function mayEnd(state: State, crashed: CrashedSet, now: number): boolean {
  const { volume, set } = crashed;
  const record = scrubsOf(state, volume.volume).sets[set.index];
  if (record === undefined || !set.bricks.every(({ isUp, server }) => isUp === true && server?.isFresh))
    return false;
  const { last, accepted, blindSpot } = record;
  if (hasAll(accepted, crashed)) return true;
  if (set.bricks.length > 1)
    return last !== null && hasAll(last.crashes, crashed) && (isProof(last) || isOnlyBusy(last, crashed));
  return (
    blindSpot !== undefined &&
    hasAll(blindSpot.crashes, crashed) &&
    Math.abs(now - blindSpot.noticedAt) >= withoutCopiesMs
  );
}
