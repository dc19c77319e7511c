// The deleted volumes whose bricks still have their files. GlusterFS forgets them, so they follow from the plans.
import type { VolumeId, VolumeName } from '../../../shared/model/names.ts';
import type { StepProgress } from '../../../shared/model/plan/plan.ts';
import type { FormerBrick } from '../../../shared/model/plan/volume-steps.ts';
import { type Cluster, serverNamed, volumeById } from './cluster.ts';
import { plansNaming } from './plan-index.ts';
import type { State } from './state.ts';

export interface DeletedVolume {
  readonly name: VolumeName;
  readonly id: VolumeId;
  readonly deletedAt: number;
  /** Those whose purge has failed come last, so that they do not hold back the others. */
  readonly bricks: FormerBrick[];
}

/** Bricks of forgotten servers are left out, and so are directories that are bricks again. */
export function deletedVolumes(state: State, cluster: Cluster): DeletedVolume[] {
  const found = new Map<VolumeId, DeletedVolume>();
  for (const {
    plan: { goal },
    steps,
    endedAt,
  } of state.plans.values()) {
    if (goal.kind !== 'delete-volume' || endedAt === null || steps.at(-1)?.status === 'waiting') continue;
    const { volume: name, volumeId: id } = goal;
    if (volumeById(cluster, id) !== undefined) continue;
    const purged = purgesOf(state, name, id, 'done');
    const failed = purgesOf(state, name, id, 'failed');
    const bricks = goal.bricks
      .filter((brick) => !purged.has(keyOf(brick)))
      .filter(({ server, path }) =>
        serverNamed(cluster, server)?.bricks.every((brick) => brick.path !== path || brick.volumeId === id),
      )
      .sort((a, b) => Number(failed.has(keyOf(a))) - Number(failed.has(keyOf(b))));
    if (bricks.length > 0) found.set(id, { name, id, deletedAt: endedAt, bricks });
  }
  return [...found.values()];
}

function purgesOf(state: State, name: VolumeName, id: VolumeId, status: StepProgress['status']): Set<string> {
  return new Set(
    plansNaming(state, name).flatMap(({ plan, steps }) =>
      plan.steps.flatMap((step, index) =>
        step.kind === 'purge-brick' && step.formerId === id && steps[index]?.status === status
          ? keyOf(step)
          : [],
      ),
    ),
  );
}

function keyOf({ server, path }: FormerBrick): string {
  return `${server}:${path}`;
}
