// Decides when a heal needs help. GlusterFS tries again only every ten minutes, and never heals a dispersed directory whose times differ on
// too many bricks. Until then, a dispersed set survives no further outage. Replicas can wait, unless a repair awaits their heal.
import { type ChoreStep, type Chores, subjectOf } from '../cluster/chore.ts';
import { bricksOf, type Cluster, type ClusterVolume } from '../cluster/cluster.ts';
import { openPlansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { onlyAwaitsEnd } from '../execution/concurrent-plans.ts';
import { healBacklog } from '../gates/heal-backlog.ts';
import { isHealingOff } from '../redundancy/heal-daemons.ts';
import { isRested } from './heal-crashes.ts';
import { unaskedTable } from './unasked-table.ts';

const { rests } = unaskedTable['resume-heals'];
/** After so many repetitions in a row, the heal is long or has another obstacle. */
const quickRepetitions = 3;

export function dueResumptions(state: State, { volumes, now }: Cluster, chores: Chores): ChoreStep[] {
  return volumes
    .filter((volume) => needsHelp(state, volume) && mayHeal(volume))
    .flatMap(resumeSteps)
    .filter((step) => {
      const streak = chores.get(subjectOf(step))?.streak ?? 0;
      return isRested(step, chores, now, streak < quickRepetitions ? rests.unfinished : rests.usual);
    });
}

function needsHelp(state: State, { volume }: ClusterVolume): boolean {
  return volume.kind === 'disperse' || openPlansFor(state, volume).some(onlyAwaitsEnd);
}

/** GlusterFS refuses a request while a brick of the volume is down. A full disk is the hazard `fragments-torn`. */
function mayHeal(whole: ClusterVolume): boolean {
  return (
    !isHealingOff(whole.volume) &&
    bricksOf(whole).every(
      ({ isUp, server, freeBytes }) => isUp === true && server?.isFresh === true && Boolean(freeBytes),
    )
  );
}

function resumeSteps({ volume: { name, id, kind }, subvolumes }: ClusterVolume): ChoreStep[] {
  return subvolumes
    .flatMap(({ bricks }) => healBacklog(kind, bricks))
    .flatMap(({ brick: { path }, server, seen }) =>
      server?.state.report.resumesHeals === true && seen?.lingeringHeals
        ? { kind: 'resume-heals', server: server.name, volume: name, volumeId: id, path }
        : [],
    );
}
