// Chooses a larger size for the thin volume under a brick. That takes nothing from its pool at once, so it comes before new bricks.
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { aimPercentOf } from '../../../shared/model/policy/policy-problems.ts';
import { hasRoom, percentFree } from '../../../shared/model/report/thin-pool.ts';
import { isLimitedByPool } from '../../../shared/model/report/thin-space.ts';
import type { ClusterBrick, ClusterVolume } from '../cluster/cluster.ts';
import { existingDisks } from '../cluster/disks/disk-supply.ts';
import { thinPoolUnder } from '../cluster/space/thin-pools.ts';
import type { State } from '../cluster/state.ts';
import { policyOf } from '../plans/policy-of.ts';
import { allowsPool } from './pool-extension.ts';

/** Coarse, so that a proposal stays the same while the volume fills. */
const factors = [1.5, 2, 3, 4];

/** Null if the brick has enough space, or if its pool is not allowed or could not fill a larger volume. */
export function largerThinVolume(
  state: State,
  { volume, fullest }: ClusterVolume,
  member: ClusterBrick,
): Required<Pick<StepOf<'grow-filesystem'>, 'deviceBytes' | 'thinPool'>> | null {
  const { brick, server, filesystem } = member;
  const under = thinPoolUnder(member);
  if (under.kind !== 'thin' || !under.isVolume || brick.isArbiter || filesystem?.deviceBytes == null)
    return null;
  const policy = policyOf(state, volume.name);
  if (!allowsPool(policy, under.pool.name) || !hasRoom(under.pool) || isLimitedByPool(filesystem))
    return null;
  // The provider enlarges its own disks, within its limits.
  if (
    existingDisks(state).some(
      (disk) => disk.server === server?.name && disk.mountPoint === filesystem.mountPoint,
    )
  )
    return null;
  const reachesTarget = (factor: number): boolean =>
    100 - (100 - percentFree(filesystem)) / factor >= aimPercentOf(policy);
  if (reachesTarget(1) && !fullest?.bricks.includes(member)) return null;
  const factor = factors.find(reachesTarget) ?? Math.max(...factors);
  return { deviceBytes: Math.ceil(filesystem.deviceBytes * factor), thinPool: under.pool.name };
}
