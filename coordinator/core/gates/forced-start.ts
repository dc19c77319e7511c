// The conditions for `gluster volume start force`. It starts every stopped brick of the volume whose directory exists, and first marks an
// empty directory as a brick. Offline servers do not prevent it, because a subvolume may need the brick most then.
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
} from '../cluster/cluster.ts';
import { whyHalfAdded } from '../cluster/unread.ts';
import { lostQuorumFor } from '../pool/server-quorum.ts';

/** The bricks that the command would try to start. */
export function stoppedBricks(volume: ClusterVolume): ClusterBrick[] {
  return bricksOf(volume).filter(
    ({ server, seen }) =>
      server?.isFresh === true &&
      seen?.isUp === false &&
      seen.fence === undefined &&
      seen.mountPoint !== null &&
      seen.hasVolumeId !== null,
  );
}

/** Why the command must not run now, in one sentence; null if it may. */
export function whyNoForcedStart(cluster: Cluster, whole: ClusterVolume): string | null {
  const { id, name, status } = whole.volume;
  if (status !== 'started') return `${name} is not started`;
  if (whole.isConsistent === false) return `the servers have different configurations of ${name}`;
  // glusterd would hang on such a disk too.
  const hanging = bricksOf(whole).filter(({ server, seen }) => server?.isFresh && seen?.isDiskHanging);
  const [unfit] = [...hanging, ...stoppedBricks(whole)].flatMap(
    (member) => whyNotStartable(whole, member) ?? [],
  );
  return whyHalfAdded(cluster.servers, id) ?? unfit ?? null;
}

/** Why `member` must not be started, in one sentence; null if only its process is missing. */
export function whyNotStartable(
  { volume }: ClusterVolume,
  { brick, server, seen, filesystem }: ClusterBrick,
): string | null {
  const spec = brickSpec(brick);
  if (server?.isFresh !== true || seen === null) return `no recent data about ${spec}`;
  if (lostQuorumFor(volume, server) !== null) return `${server.name} lacks the server quorum`;
  if (seen.fence !== undefined) return `${spec} is fenced (to see why: mortar health)`;
  if (seen.isDiskHanging) return `the disk of ${spec} does not respond`;
  if (filesystem === null) return `the disk of ${spec} is not mounted, or cannot be read`;
  if (filesystem.isReadOnly) return `the disk of ${spec} is read-only`;
  return seen.hasVolumeId === true && !seen.isBlank
    ? null
    : `the directory of ${spec} does not contain the brick`;
}
