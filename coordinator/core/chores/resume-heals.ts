// Decides when a heal needs help. GlusterFS tries again only every ten minutes, and never heals a dispersed directory whose times differ on
// too many bricks. Until then, a dispersed set survives no further outage. Replicas can wait, unless a repair has requested their heal.
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { type StepOf, startsHeals } from '../../../shared/model/plan/step.ts';
import { type Difference, mostDifferences } from '../../../shared/model/report/scrub.ts';
import { type ChoreStep, type Chores, isRested, subjectOf } from '../cluster/chore.ts';
import { bricksOf, type Cluster, type ClusterVolume } from '../cluster/cluster.ts';
import { openPlansFor } from '../cluster/plan-index.ts';
import { differencesOf } from '../cluster/scrubs.ts';
import type { State } from '../cluster/state.ts';
import { onlyAwaitsEnd } from '../execution/concurrent-plans.ts';
import { healBacklog } from '../gates/heal-backlog.ts';
import { bricksWithoutRoom } from '../gates/heal-room.ts';
import { crashedSetsOf } from '../redundancy/crashed-bricks.ts';
import { isHealingOff } from '../redundancy/heal-daemons.ts';
import { unaskedTable } from './unasked-table.ts';

const { rests } = unaskedTable['resume-heals'];
/** After so many repetitions in a row, the heal is long or has another obstacle. */
const quickRepetitions = 10;

/** At most one step for each volume. Its bricks take turns. */
export function dueResumptions(state: State, { volumes, now }: Cluster, chores: Chores): ChoreStep[] {
  return volumes.flatMap((volume) => {
    const steps = needsHelp(state, volume) ? resumeSteps(volume) : [];
    const last = steps[0] && chores.get(subjectOf(steps[0]));
    const before = last?.order.step;
    const at = steps.findIndex(
      ({ server, path }) =>
        before?.kind === 'resume-heals' && before.server === server && before.path === path,
    );
    const step = steps[at + 1] ?? steps[0];
    const restMs = (last?.streak ?? 0) < quickRepetitions ? rests.unfinished : rests.usual;
    return step &&
      isRested(step, chores, now, restMs) &&
      canRequestHeal(volume) &&
      !mayNeedChoice(state, volume)
      ? step
      : [];
  });
}

function needsHelp(state: State, { volume }: ClusterVolume): boolean {
  return volume.kind === 'disperse' || openPlansFor(state, volume).some(awaitsHeal);
}

function awaitsHeal(record: PlanRecord): boolean {
  return onlyAwaitsEnd(record) && record.plan.steps.some(startsHeals);
}

/** GlusterFS refuses a request while a brick of the volume is down. */
function canRequestHeal(whole: ClusterVolume): boolean {
  return (
    !isHealingOff(whole.volume) &&
    bricksOf(whole).every(({ isUp, server }) => isUp === true && server?.isFresh === true) &&
    whole.subvolumes.every((set) => bricksWithoutRoom(whole.volume, set).length === 0)
  );
}

/** A copy whose times were set would look like the newest to `--keep newest`. */
function mayNeedChoice(state: State, volume: ClusterVolume): boolean {
  return (
    !differencesOf(state, volume).every(({ differences }) => needNoChoice(differences, volume)) ||
    crashedSetsOf(volume).some(({ survivors }) => survivors.length === 0)
  );
}

/** A scrub also finds the directories that wait for this help. If enough copies have one owner and mode, these win anyway. */
function needNoChoice(differences: readonly Difference[], { volume }: ClusterVolume): boolean {
  const isDecided = ({ copies }: Difference): boolean => {
    const keys = copies.map((copy) => `${copy?.mode} ${copy?.uid} ${copy?.gid} ${copy?.attributes}`);
    const votes = Map.groupBy(keys, (key) => key).values();
    return (
      copies.every((copy) => copy?.type === 'directory' && copy.gfid === copies[0]?.gfid) &&
      votes.some(({ length }) => length >= volume.disperseCount - volume.redundancyCount)
    );
  };
  const isWholeList = differences.length > 0 && differences.length < mostDifferences;
  return volume.kind === 'disperse' && isWholeList && differences.every(isDecided);
}

function resumeSteps({ volume: { name, id, kind }, subvolumes }: ClusterVolume): StepOf<'resume-heals'>[] {
  return subvolumes
    .flatMap(({ bricks }) => healBacklog(kind, bricks))
    .flatMap(({ brick: { path }, server, seen }) =>
      server !== null && seen?.lingeringHeals
        ? { kind: 'resume-heals', server: server.name, volume: name, volumeId: id, path }
        : [],
    );
}
