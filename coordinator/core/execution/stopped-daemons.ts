// Replacing a brick of a volume without a quota stops the quota daemons of all servers. On GlusterFS 10 it can also crash a self-heal
// daemon. Each serves all volumes, so the heal after a replacement starts them again, also for the other volumes of the pool.
import { mostDaemonsToStart } from '../../../shared/model/plan/brick-steps.ts';
import type { StepProgress } from '../../../shared/model/plan/plan.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { hasQuota } from '../../../shared/model/volume/volume.ts';
import {
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
  serverNamed,
  volumeById,
} from '../cluster/cluster.ts';
import { whyHalfAdded } from '../cluster/unread.ts';
import { listBricks } from '../cluster/wording.ts';
import { bricksWithoutDaemon, describeDaemonsDown, needsHealDaemon } from '../redundancy/heal-daemons.ts';

type Heal = StepOf<'heal'>;

/** The volumes whose daemons the next order starts. The first order starts none, because glusterd is still restarting them. */
export function daemonsToStart(
  step: Heal,
  cluster: Cluster,
  { attempts, refusals = 0, refusalCode }: StepProgress,
): NonNullable<Heal['daemonsToStart']> {
  if (attempts === 0) return [];
  const isOwn = ({ volume }: ClusterVolume) => volume.id === step.volumeId;
  // Servers report only the daemons of their own bricks, but GlusterFS refuses a heal if the daemon of any peer is down.
  const isRefused = refusals > 1 && refusalCode === 'heal-daemon-down';
  const lacksHealDaemon = (each: ClusterVolume) =>
    needsHealDaemon(each.volume) && (bricksWithoutDaemon(each).length > 0 || (isRefused && isOwn(each)));
  return (serverNamed(cluster, step.server)?.gluster?.volumes ?? [])
    .flatMap(({ id }) => volumeById(cluster, id) ?? [])
    .filter((each) => (lacksHealDaemon(each) || lacksQuotaDaemon(each)) && bricksNotUp(each).length === 0)
    .filter(({ volume }) => whyHalfAdded(cluster.servers, volume.id) === null)
    .sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)))
    .slice(0, mostDaemonsToStart)
    .map(({ volume }) => ({ volume: volume.name, volumeId: volume.id }));
}

function lacksQuotaDaemon(whole: ClusterVolume): boolean {
  return (
    whole.volume.status === 'started' &&
    hasQuota(whole.volume) &&
    bricksOf(whole).some(({ server }) => server?.gluster?.isQuotaServed === false)
  );
}

/** Why the operator must start a daemon of the healed volume, in one sentence with the command; null if Mortar does that, or none is down. */
export function whyDaemonStaysDown(step: Heal, cluster: Cluster): string | null {
  const whole = volumeById(cluster, step.volumeId);
  if (whole === undefined) return null;
  const [without, notUp] = [bricksWithoutDaemon(whole), bricksNotUp(whole)];
  if (without.length === 0 || notUp.length === 0) return null;
  return `${describeDaemonsDown(whole.volume, without)}, and starting it can also start ${listBricks(notUp)}. If that is safe: mortar repair heal-daemon-down ${step.volume}`;
}

/** The command also starts bricks. An operator may have stopped one because it is outdated, or its disk may be missing. */
function bricksNotUp(volume: ClusterVolume): ClusterBrick[] {
  return bricksOf(volume).filter(({ server, isUp }) => server?.isFresh !== true || isUp !== true);
}
