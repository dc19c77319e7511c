// Whether a snapshot of a volume can be created or deleted. The schedule asks this at each activation, so only the volume's own bricks are read.
import { mostSnapshots } from '../../../shared/model/volume/volume-snapshot.ts';
import { brickSpec, bricksOf, type ClusterBrick, type ClusterVolume } from '../cluster/cluster.ts';
import { thinPoolUnder, whyPoolShort } from '../cluster/space/thin-pools.ts';
import { freshReportsOf, isRebalancing } from '../cluster/volume-reports.ts';
import { sessionsOf } from '../cluster/volume-sessions.ts';
import { describeUnknownSnapshots, snapshotsOf } from '../cluster/volume-snapshots.ts';
import { listBricks } from '../cluster/wording.ts';
import { serversOf } from '../view/view-volumes.ts';
import { whyUnsupported } from './unsupported-volume.ts';
import { whyRemovalOpen } from './volume-gates.ts';

/** Why no snapshot can be created, in one sentence; null if one can. Lasting reasons come first. */
export function whyNoSnapshot(volume: ClusterVolume): string | null {
  const { name, status } = volume.volume;
  const bricks = bricksOf(volume);
  const why = whyNotThin(bricks) ?? whySnapshotsUnchangeable(volume);
  if (why !== null) return why;
  if (status !== 'started') return `${name} is not started`;
  if ((snapshotsOf(volume)?.snapshots.length ?? 0) >= mostSnapshots)
    return `${name} has ${mostSnapshots} snapshots, which is the limit of GlusterFS`;
  return bricks.flatMap((brick) => whyBrickNotReady(brick) ?? [])[0] ?? whyBusy(volume);
}

/** What also prevents a deletion. A full pool and stopped bricks do not, because a deletion may be their remedy. */
export function whySnapshotsUnchangeable(volume: ClusterVolume): string | null {
  const silent = bricksOf(volume).filter(({ server }) => server?.isFresh !== true || server.gluster === null);
  if (silent.length > 0) return `no recent data from the glusterd of ${listBricks(silent)}`;
  return snapshotsOf(volume) === null ? describeUnknownSnapshots(volume) : whyUnsupported(volume.volume);
}

function whyNotThin(bricks: readonly ClusterBrick[]): string | null {
  const others = bricks.filter((brick) => {
    const under = thinPoolUnder(brick);
    return under.kind === 'thick' || (under.kind === 'thin' && !under.isVolume);
  });
  if (others.length === 0) return null;
  return `snapshots need all bricks directly on thin volumes of LVM, and ${listBricks(others)} ${others.length === 1 ? 'is' : 'are'} not`;
}

function whyBrickNotReady(member: ClusterBrick): string | null {
  const { brick, server, isUp } = member;
  const under = thinPoolUnder(member);
  if (under.kind === 'unknown') return `the thin pool of ${brickSpec(brick)} is unknown: ${under.why}`;
  const shortage = under.kind === 'thin' ? whyPoolShort(server?.name ?? brick.host, under.pool) : null;
  if (shortage !== null) return `a snapshot could fill its pool: ${shortage}`;
  return isUp === true ? null : `${brickSpec(brick)} is not up`;
}

function whyBusy(volume: ClusterVolume): string | null {
  const { name } = volume.volume;
  const reports = freshReportsOf(serversOf(volume), volume.volume);
  if (reports.some(isRebalancing)) return `a rebalance of ${name} is running`;
  const replica = sessionsOf(volume).find(({ state }) => ['active', 'starting', 'faulty'].includes(state));
  if (replica === undefined) return whyRemovalOpen(volume.volume);
  return `GlusterFS takes no snapshot until the geo-replication of ${name} to ${replica.target} is paused`;
}
