// The proof at the end of an expansion (law 18).
import type { ServerName } from '../../../shared/model/names.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { serversOf } from '../view/view-volumes.ts';

/** On `preferred`, or on another server of `volume` whose agent knows the step. Empty if none does. */
export function proofSteps(volume: ClusterVolume, preferred: ServerName): Step[] {
  const able = serversOf(volume).filter(({ isFresh, state }) => isFresh && state.report.provesExpansions);
  const server = (able.find(({ name }) => name === preferred) ?? able[0])?.name;
  if (server === undefined) return [];
  const { name, id, bricks } = volume.volume;
  return [{ kind: 'prove-expansion', server, volume: name, volumeId: id, brickCountBefore: bricks.length }];
}

/** Plans of earlier versions have none. */
export function withoutProof(steps: readonly Step[]): readonly Step[] {
  return steps.at(-1)?.kind === 'prove-expansion' ? steps.slice(0, -1) : steps;
}
