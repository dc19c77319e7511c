// The steps that keep the geo-replication of a volume complete when it gets bricks on more servers: GlusterFS itself does not add them to a
// session.
import type { ServerName } from '../../../shared/model/names.ts';
import { isOfSession, type Step, type StepWith } from '../../../shared/model/plan/step.ts';
import { parseTarget, type ReplicaTarget, targetSpec } from '../../../shared/model/report/replication.ts';
import { bricksOf, type Cluster, type ClusterVolume } from '../cluster/cluster.ts';
import { sessionsOf, type VolumeReplica } from '../cluster/volume-sessions.ts';
import { isHostInPool } from '../pool/known-names.ts';
import { poolOf } from '../pool/pool.ts';
import type { VolumeInCluster } from './policy-of.ts';

type SessionStep = StepWith<'isOfSession'>;

/** Creates and starts the session with `target`, by orders to `server`. */
export function sessionSteps(
  { volume }: ClusterVolume,
  target: ReplicaTarget,
  server: ServerName,
): SessionStep[] {
  const of = { server, volume: volume.name, volumeId: volume.id, target };
  return [
    { kind: 'create-session', ...of },
    { kind: 'start-session', ...of },
  ];
}

/** The steps for new bricks of `volume` on `servers`; empty without a running session, or if all servers have bricks of it already. */
export function stepsForNewServers(
  cluster: Cluster,
  volume: ClusterVolume,
  servers: readonly ServerName[],
): Step[] {
  const known = new Set(bricksOf(volume).map(({ server }) => server?.name));
  if (servers.every((server) => known.has(server))) return [];
  return sessionsOf(volume).flatMap((replica) => {
    const server = creatorOf(cluster, replica);
    const target = parseTarget(replica.target);
    return server === undefined || target === null || replica.isStopped
      ? []
      : sessionSteps(volume, target, server);
  });
}

/** The server that created the session, if it is online. It can log in to the other cluster. */
export function creatorOf({ servers }: Cluster, { creator }: VolumeReplica): ServerName | undefined {
  return servers.find(({ gluster, isFresh }) => isFresh && gluster?.uuid === creator)?.name;
}

/** The refusal if `target` is `volume` itself, in one sentence; else null. */
export function whyOntoItself({ cluster, volume }: VolumeInCluster, target: ReplicaTarget): string | null {
  const { name } = volume.volume;
  return target.volume === name && isHostInPool(cluster, poolOf(cluster, volume), target.host)
    ? `${targetSpec(target)} is ${name} itself, because ${target.host} is in its pool: name a volume of another cluster`
    : null;
}

/** The steps without those at the end that add new servers to sessions. */
export function withoutSessions(steps: readonly Step[]): Step[] {
  return steps.slice(0, steps.findLastIndex((step) => !isOfSession(step)) + 1);
}

/** The plan's note that bricks of `volume` cannot leave while it is geo-replicated. */
export function sessionNote(volume: ClusterVolume): string[] {
  return sessionsOf(volume)
    .filter(({ isStopped }) => !isStopped)
    .map(
      ({ target }) =>
        `GlusterFS removes and replaces bricks only while the geo-replication to ${target} is stopped: the plan waits until you stop it, and shows the command for that. To start it again after the plan: mortar volume geo-replicate ${volume.volume.name} ${target}`,
    );
}
