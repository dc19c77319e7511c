// The risk of starting bricks. Unless a brick has crashed, an operator may have stopped it on purpose.
import type { Risk } from '../../../../shared/model/plan/risk.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { brickBySpec } from '../../cluster/brick-by-spec.ts';
import { brickSpec, type Cluster, volumeById } from '../../cluster/cluster.ts';
import { listed } from '../../cluster/wording.ts';

export function startRisks(steps: readonly StepOf<'force-start'>[], cluster: Cluster): Risk[] {
  const copies = steps
    .flatMap((step) => (volumeById(cluster, step.volumeId)?.volume.kind === 'replicate' ? step.bricks : []))
    .filter((brick) => brickBySpec(cluster, brickSpec(brick))?.member.seen?.fatalSignal === undefined);
  if (copies.length === 0) return [];
  const sentence = `if you have stopped ${listed(copies.map(brickSpec))} after a power failure, a start lets clients read outdated copies again: use mortar volume replace-brick instead`;
  return [{ code: 'outdated-copies', sentence }];
}
