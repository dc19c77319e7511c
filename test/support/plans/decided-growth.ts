// A replica 2 volume whose first disks are as full as a test needs, and the decision about its expansion.

import type { GrowthConclusion } from '../../../coordinator/core/cluster/conclusion.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { decideGrowth } from '../../../coordinator/core/decisions/decide-growth.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
} from '../clusters/cluster-builder.ts';

/** Returns a cluster with `vol1`, one subvolume on two servers with `freePercent` free; `disks` are additional disks of each server. */
export function cluster(
  freePercent: number,
  disks: ClusterSpec['servers'][string] = { b2: {} },
): ClusterSpec {
  return {
    servers: alikeServers(2, { b1: { freePercent }, ...disks }),
    volumes: {
      vol1: { kind: 'replicate', members: 2, bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'] },
    },
  };
}

/** Returns a cluster with `vol1`, two subvolumes with so much free, and one spare disk on each server. */
export function uneven(first: number, second: number, spare: object = {}): ClusterSpec {
  return {
    servers: alikeServers(2, { b1: { freePercent: first }, b2: { freePercent: second }, b3: spare }),
    volumes: {
      vol1: {
        ...{ kind: 'replicate', members: 2 },
        bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1', 'gluster1:b2/vol1-2', 'gluster2:b2/vol1-2'],
      },
    },
  };
}

/** As the spare disk: no slot is free. */
export const noSpare = { isMounted: false };

/** Returns the decision about `vol1` under that policy. */
export function decide(of: ClusterSpec, policy: Partial<Policy>, spec: StateSpec = {}): GrowthConclusion {
  return decideIn(buildState(of, { ...spec, policies: { vol1: policy } }));
}

export function decideIn(state: State, now = morning): GrowthConclusion {
  const view = viewCluster(state, now);
  const [volume] = view.volumes;
  if (volume === undefined) throw new Error('no volume');
  return decideGrowth(state, view, volume);
}

/** The sentence for `cluster(12.35)`, which is below the threshold. */
export const crossing = 'vol1 has 12.3% free in subvolume 1, below 20%';
