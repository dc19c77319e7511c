// What mode auto lacks before any volume is full: slots for new bricks, and a target to notify. Both are notices, because a cluster
// may have used its last slots on purpose, or be monitored by another system.
import { counted } from '../../../../shared/lib/counted.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { bricksOf, type Cluster, type ClusterServer, type ClusterVolume } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { policyOf } from '../../plans/policy-of.ts';
import { makeFinding } from '../make-finding.ts';

export function autoFindings(state: State, cluster: Pick<Cluster, 'servers' | 'volumes'>): Finding[] {
  const automatic = cluster.volumes.filter(({ volume }) => policyOf(state, volume.name).mode === 'auto');
  if (automatic.length === 0) return [];
  const names = listed(automatic.map(({ volume }) => volume.name));
  const sentence = `mode=auto is set for ${names}, but there is no notification target`;
  return [
    ...(state.notified.length === 0 ? [makeFinding('auto-without-target', 'coordinator', sentence)] : []),
    ...(state.diskSupply === undefined ? automatic.flatMap((volume) => findNoSlots(volume, cluster)) : []),
  ];
}

/** Only counts slots: a placement for each volume would be too slow for every activation. */
function findNoSlots(whole: ClusterVolume, cluster: Pick<Cluster, 'servers'>): Finding[] {
  const { volume } = whole;
  const needed = subvolumeSize(volume);
  const bricks = Map.groupBy(bricksOf(whole), ({ server }) => server);
  const mayHaveSlot = (server: ClusterServer): boolean =>
    seen(server.state.report.sections.slots)?.some(
      ({ problem, mountPoint }) =>
        problem === null &&
        !bricks.get(server)?.some(({ brick, seen }) => !brick.isArbiter && seen?.mountPoint === mountPoint),
    ) ?? true;
  const found = cluster.servers.values().filter(mayHaveSlot).take(needed).toArray().length;
  if (found === needed || bricks.has(null)) return [];
  const sentence = `${volume.name} has mode=auto, but cannot get new bricks: it needs a free slot on ${counted(needed, 'server')}, and has one on ${found}`;
  return [makeFinding('auto-without-slots', volume.name, sentence)];
}
