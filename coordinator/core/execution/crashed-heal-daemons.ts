// On GlusterFS 10, replacing a brick can crash the self-heal daemon of a server, which serves all its volumes. So the heal after a
// replacement starts the daemons again, also for the other volumes of the pool.
import type { StepProgress } from '../../../shared/model/plan.ts';
import { mostDaemonsToStart, type StepOf } from '../../../shared/model/step.ts';
import { bricksOf, type Cluster, type ClusterVolume, serverNamed, volumeById } from '../cluster/cluster.ts';
import { bricksWithoutDaemon, needsHealDaemon } from '../membership/heal-daemons.ts';

type Heal = StepOf<'heal'>;

/** The volumes whose daemons the next order starts. The first order starts none, because glusterd is still restarting them. */
export function daemonsToStart(
  step: Heal,
  cluster: Cluster,
  { attempts, refusals = 0, message }: StepProgress,
): NonNullable<Heal['daemonsToStart']> {
  if (attempts === 0) return [];
  const isOwn = ({ volume }: ClusterVolume) => volume.id === step.volumeId;
  // Servers report only the daemons of their own bricks, but GlusterFS refuses a heal if the daemon of any peer is down.
  const isRefused = refusals > 1 && /Self-heal daemon is not running/.test(message ?? '');
  return (serverNamed(cluster, step.server)?.gluster?.volumes ?? [])
    .flatMap(({ id }) => volumeById(cluster, id) ?? [])
    .filter((each) => bricksWithoutDaemon(each).length > 0 || (isRefused && isOwn(each)))
    .filter(isSafeToStart)
    .sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)))
    .slice(0, mostDaemonsToStart)
    .map(({ volume }) => ({ volume: volume.name, volumeId: volume.id }));
}

/** The command also starts bricks. An operator may have stopped one because it is outdated, or its disk may be missing. */
function isSafeToStart(volume: ClusterVolume): boolean {
  return (
    needsHealDaemon(volume.volume) &&
    bricksOf(volume).every(({ server, isUp }) => server?.isFresh === true && isUp === true)
  );
}
