// Decides when a dispersed set needs help with its heal. GlusterFS tries again only every ten minutes, and never heals a directory whose
// times differ on too many bricks. Until then, the set survives no further outage.
import { type ChoreStep, type Chores, subjectOf } from '../cluster/chore.ts';
import { bricksOf, type Cluster, type ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { healBacklog } from '../gates/heal-backlog.ts';
import { isHealingOff } from '../redundancy/heal-daemons.ts';
import { isRested } from './heal-crashes.ts';
import { unaskedTable } from './unasked-table.ts';

const { rests } = unaskedTable['resume-heals'];
/** After so many attempts in a row, the heal is long or has another obstacle. */
const quickAttempts = 3;

export function dueResumptions(_state: State, { volumes, now }: Cluster, chores: Chores): ChoreStep[] {
  return volumes.filter(mayResume).flatMap(({ volume: { name, id }, subvolumes }) =>
    subvolumes
      .flatMap(({ bricks }) => healBacklog('disperse', bricks))
      .flatMap(({ brick: { path }, server, seen }) => {
        if (server?.state.report.resumesHeals !== true || !seen?.lingeringHeals) return [];
        const step = { kind: 'resume-heals', server: server.name, volume: name, volumeId: id, path } as const;
        const streak = chores.get(subjectOf(step))?.streak ?? 0;
        return isRested(step, chores, now, streak < quickAttempts ? rests.unfinished : rests.usual)
          ? step
          : [];
      }),
  );
}

/** GlusterFS refuses a request while a brick of the volume is down. */
function mayResume(whole: ClusterVolume): boolean {
  return (
    whole.volume.kind === 'disperse' &&
    !isHealingOff(whole.volume) &&
    bricksOf(whole).every(({ isUp, server }) => isUp === true && server?.isFresh === true)
  );
}
