// Finds the clients that have not connected to the bricks which an expansion has added.
import { includesBrick } from '../../../shared/model/plan/brick-name.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { type MissedBricks, missedBricks } from '../clients/cut-off-clients.ts';
import { brickSpec, type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';

/** The clients that miss a brick after the first `brickCountBefore`, in one sentence; null if none is known. */
export function whyNewBricksMissed(
  cluster: Cluster,
  volume: ClusterVolume,
  brickCountBefore: number,
  known: MissedBricks = missedBricks(cluster, volume),
): string | null {
  const added = volume.volume.bricks.slice(brickCountBefore);
  const missed = [...known].flatMap(([client, bricks]) =>
    bricks
      .filter((brick) => includesBrick(added, brick))
      .map((brick) => ({ client, spec: brickSpec(brick) })),
  );
  if (missed.length === 0) return null;
  const clients = [...new Set(missed.map(({ client }) => client))].sort();
  const specs = [...new Set(missed.map(({ spec }) => spec))];
  return `${listed(clients)} ${clients.length === 1 ? 'has' : 'have'} not connected to the new brick${specs.length === 1 ? '' : 's'} ${listed(specs)} of ${volume.volume.name}`;
}

/** The same for the expansion `record`, once its bricks are added. */
export function missedNewBricks(
  { plan, steps }: PlanRecord,
  cluster: Cluster,
  known?: MissedBricks,
): { readonly volume: ClusterVolume; readonly sentence: string } | null {
  const at = plan.goal.kind === 'grow' ? plan.steps.findIndex(({ kind }) => kind === 'add-brick') : -1;
  const step = plan.steps[at];
  if (step?.kind !== 'add-brick' || steps[at]?.status === 'waiting') return null;
  const volume = volumeById(cluster, step.volumeId);
  const sentence = volume && whyNewBricksMissed(cluster, volume, step.brickCountBefore, known);
  return volume && sentence ? { volume, sentence } : null;
}
