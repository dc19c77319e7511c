// Previews the expansion of a volume at a given time, with the cluster in a given state.

import type { State } from '../../../coordinator/core/cluster/state.ts';
import { previewGrowth } from '../../../coordinator/core/growth/preview-growth.ts';
import type { Preview } from '../../../coordinator/core/plans/goal-rule.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../shared/model/names.ts';

export function previewGrowthAt(state: State, volume: VolumeName, now: number): Preview | null {
  return previewGrowth(state, viewCluster(state, now), volume);
}
