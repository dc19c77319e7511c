// The settings of a volume with which add-brick does harm. Previews, approvals and orders all ask here.
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { whyAddCrashes, whyAddDiverges } from '../clients/allow-list.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { whyOptionBreaksLayout } from './unsafe-options.ts';

/** Why no bricks may be added to `volume`, in one sentence; null if they may. */
export function whyNoNewBricks(
  cluster: Cluster,
  volume: ClusterVolume,
  declared: DeclaredCluster | null,
): string | null {
  return (
    whyOptionBreaksLayout(volume.volume, declared) ??
    whyAddCrashes(cluster, volume) ??
    whyAddDiverges(cluster, volume)
  );
}
