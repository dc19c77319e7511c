// The record of a volume's deletion, for a state in which its bricks are left.
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { proposePlan, untouchedStep } from '../../../coordinator/core/plans/propose-plan.ts';
import { writePlan } from '../../../coordinator/core/plans/write-plan.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath, ServerName, VolumeName } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { volumeIdOf } from '../clusters/build-gluster.ts';
import { morning } from '../clusters/cluster-builder.ts';

/** `state` after the deletion of a volume on gluster1 and gluster2. */
export function withDeleted(state: State, name: string, volumeId = volumeIdOf(name)): State {
  const of = { kind: 'delete-volume', volume: name as VolumeName, volumeId } as const;
  const servers = ['gluster1', 'gluster2'] as [ServerName, ServerName];
  const bricks = servers.map((server) => ({
    server,
    path: `/bricks/b1/${name}` as AbsolutePath,
    mountPoint: '/bricks/b1' as AbsolutePath,
  }));
  const plan = writePlan(
    state,
    viewCluster(state, morning),
    { ...of, bricks },
    [{ ...of, server: servers[0] }],
    { reasons: [] },
  );
  const record: PlanRecord = {
    ...proposePlan(plan),
    status: 'done',
    endedAt: morning,
    steps: [{ ...untouchedStep, status: 'done' }],
  };
  return { ...state, plans: new Map(state.plans).set(plan.id, record) };
}
