// Decides when to mark the directories of a volume ahead of its first expansion. That can take hours, which a volume that is filling up does
// not have. It is repeated daily for the new directories.
import { isUnderWay } from '../../../shared/model/plan/plan.ts';
import type { Chore, ChoreStep, Chores } from '../cluster/chore.ts';
import {
  bricksOf,
  type Cluster,
  type ClusterVolume,
  hasOwnRelease,
  serverNamed,
} from '../cluster/cluster.ts';
import { directoryJobsIn } from '../cluster/directory-jobs.ts';
import { openPlansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { upToDateServer } from '../gates/outdated-brick.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { waitForWindow } from '../growth/hold-and-cooldown.ts';
import { policyOf } from '../plans/policy-of.ts';
import { whyStopped } from './stops.ts';
import { unaskedTable } from './unasked-table.ts';

const { rests } = unaskedTable['mark-directories'];
const betweenVolumesMs = 10_000;

/** At most one step, because the cluster marks one volume at a time. */
export function dueMarks(state: State, cluster: Cluster, chores: Chores): ChoreStep[] {
  const { now } = cluster;
  const isResting = chores
    .values()
    .some(({ order }) => order.step.kind === 'mark-directories' && now - order.issuedAt < betweenVolumesMs);
  if (isResting) return [];
  for (const volume of cluster.volumes) {
    const { name, id } = volume.volume;
    if (volume.subvolumes.length !== 1 || !isDue(chores.get(id), now) || !mayMark(state, volume, now))
      continue;
    const server = upToDateServer(volume);
    if (server === undefined || !hasOwnRelease(serverNamed(cluster, server))) continue;
    if (directoryJobsIn(cluster).some(({ status }) => status === 'running')) break;
    return [{ kind: 'mark-directories', server, volume: name, volumeId: id }];
  }
  return [];
}

function isDue(last: Chore | undefined, now: number): boolean {
  if (last === undefined) return true;
  const kind = last.outcome?.kind;
  const restMs = kind === 'done' ? rests.usual : kind === 'failed' ? rests.failed : rests.unfinished;
  return now - last.order.issuedAt >= restMs;
}

function mayMark(state: State, whole: ClusterVolume, now: number): boolean {
  const { volume } = whole;
  const policy = policyOf(state, volume.name);
  return (
    whyStopped('mark-directories', state, policy) === null &&
    bricksOf(whole).every(({ isUp, server }) => isUp === true && server?.isFresh === true) &&
    waitForWindow(policy, now) === null &&
    whyUnsupported(volume) === null &&
    !openPlansFor(state, volume).some(({ status }) => isUnderWay(status))
  );
}
