// Whether glusterd and bricks of one server may stop for a while. Unknown state counts as an obstacle.

import { isHanging } from '../cluster/brick-port.ts';
import type { Cluster, ClusterServer, ClusterVolume } from '../cluster/cluster.ts';
import { whyVolumesUnknown } from '../cluster/unknown-volumes.ts';
import { freshReportsOf, isRebalancing } from '../cluster/volume-reports.ts';
import { listBricks } from '../cluster/wording.ts';
import { whyReachUnknown } from '../pool/mesh/unreachable-pairs.ts';
import { whyUnproved } from '../redundancy/unfilled-bricks.ts';
import {
  describeUnknownBacklog,
  hasUndeliveredData,
  healBacklog,
  unknownBacklog,
  whyNotCompared,
} from './heal-backlog.ts';
import {
  type SharedSet,
  whyCannotReconnect,
  whyCutOff,
  whyImpaired,
  whyQuorumLost,
  whyUnavailable,
} from './lost-access.ts';

/** Why the pool needs the glusterd of `server` now, or `sets` need its bricks; one sentence each. */
export function closedOutageGates(
  cluster: Cluster,
  server: ClusterServer,
  sets: readonly SharedSet[],
): string[] {
  const staying = new Set(sets.flatMap(({ up }) => up.flatMap((member) => member.server ?? [])));
  const unknown = whyVolumesUnknown(cluster, server) ?? whyReachUnknown(cluster, [...staying]);
  const heals = pendingHeals(sets);
  return [
    ...(unknown === null ? [] : [unknown]),
    ...sets.flatMap(whyUnavailable),
    ...sets.flatMap(whyImpaired),
    ...sets.flatMap((set) => whyCutOff(cluster, server, set)),
    ...new Set(sets.flatMap(whyCannotReconnect)),
    ...whyQuorumLost(cluster, server),
    ...(heals.length > 0 ? heals : whyTooEarly(sets)),
    ...sets.flatMap(({ set, up }) => whyUnproved(set.bricks, up) ?? []),
    ...sets.flatMap(({ set }) => whyNotCompared(set.bricks) ?? []),
  ];
}

/** The pending or unknown heals in `sets`; one sentence each. */
export function pendingHeals(sets: readonly SharedSet[]): string[] {
  return sets.flatMap(({ volume: { volume }, set }) => {
    if (volume.kind === 'distribute') return [];
    const up = set.bricks.filter(({ isUp }) => isUp === true);
    const isSharing = up.length < set.bricks.length;
    const name = `subvolume ${set.index + 1} of ${volume.name}`;
    // A brick that hangs may resume, and deliver data that only it has.
    const hanging = set.bricks.filter(
      (member) => isHanging(member) && hasUndeliveredData(volume.kind, member),
    );
    const waiting = [...healBacklog(volume.kind, up, isSharing), ...hanging];
    if (waiting.length > 0) return [`${name} has pending heals on ${listBricks(waiting)}`];
    // Otherwise it counts as down, because a restart of its server may be the only remedy.
    const unseen = set.bricks.filter((member) => member.isUp === null && !isHanging(member));
    if (unseen.length > 0) return [`the number of pending heals on ${listBricks(unseen)} is unknown`];
    const unknown = unknownBacklog(volume.kind, up, isSharing);
    return unknown.length === 0 ? [] : [describeUnknownBacklog(unknown)];
  });
}

/**
 * A brick that has just started may have missed writes, although no heal shows yet: the counts of the others are up to half a minute old,
 * and in a dispersed set new marks look like files in flight. `lingeringHeals` is null until an agent has watched a process for a minute.
 */
function whyTooEarly(sets: readonly SharedSet[]): string[] {
  const started = sets.flatMap(({ up }) => up.filter((member) => member.seen?.lingeringHeals === null));
  return started.length === 0 ? [] : [describeUnknownBacklog(started)];
}

/** The part of a rebalance that runs on the server would fail. */
export function whyRebalancing({ servers }: Cluster, { volume }: ClusterVolume): string[] {
  const isMoving = freshReportsOf(servers, volume).some(isRebalancing);
  return isMoving ? [`files of ${volume.name} are being moved between its bricks`] : [];
}
