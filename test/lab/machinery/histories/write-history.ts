// Generates the history of a seed: a sequence of administrator steps, each possible after the previous ones. PURE.
import { createRandom, type Random } from '../../../simulation/random.ts';
import { abandonRemoval, endRemoval, refillDisk, replaceBrick, resetBrick, swapDisk } from './brick-steps.ts';
import { type Cluster, type DrawStep, foundCluster, type Step } from './cluster-model.ts';
import { attachPeer, detachPeer, reinstallServer, restartGlusterd, restoreServer } from './server-steps.ts';
import type { Site } from './site.ts';
import {
  addBricks,
  addCopies,
  createVolume,
  limitUsage,
  rebalanceVolume,
  reserveSpace,
  restrictClients,
  setOption,
} from './volume-steps.ts';

/** Relative frequency of each kind among the possible ones. */
const kinds = {
  'create a volume': { weight: 3, draw: createVolume },
  'set an option': { weight: 2, draw: setOption },
  'restrict clients': { weight: 1, draw: restrictClients },
  'reserve space': { weight: 1, draw: reserveSpace },
  'limit usage': { weight: 1, draw: limitUsage },
  'add bricks': { weight: 3, draw: addBricks },
  'add copies': { weight: 2, draw: addCopies },
  rebalance: { weight: 2, draw: rebalanceVolume },
  'replace a brick': { weight: 2, draw: replaceBrick },
  'reset a brick': { weight: 2, draw: resetBrick },
  'abandon a removal': { weight: 2, draw: abandonRemoval },
  'end a removal': { weight: 2, draw: endRemoval },
  'swap a disk': { weight: 2, draw: swapDisk },
  'refill a disk': { weight: 6, draw: refillDisk },
  'restart glusterd': { weight: 2, draw: restartGlusterd },
  'detach a peer': { weight: 2, draw: detachPeer },
  'attach a peer': { weight: 3, draw: attachPeer },
  'reinstall a server': { weight: 1, draw: reinstallServer },
  'restore a server': { weight: 6, draw: restoreServer },
} as const satisfies Record<string, { weight: number; draw: DrawStep }>;
export type StepKind = keyof typeof kinds;
export const stepKinds = Object.keys(kinds) as StepKind[];

export interface HistoryStep extends Step {
  readonly kind: StepKind;
}

export interface HistoryShape {
  /** Maximum number of steps. */
  readonly steps: number;
  readonly site: Site;
  readonly subnet: number;
}

/** The same seed and shape give the same steps. With more steps, the history only gets longer. */
export function writeHistory(seed: number, { steps, site, subnet }: HistoryShape): HistoryStep[] {
  const random = createRandom(`history ${seed}`);
  const history: HistoryStep[] = [];
  let cluster = foundCluster(site, subnet, random.stream('site'));
  while (history.length < steps) {
    const step = drawStep(cluster, random.stream(`step ${history.length}`));
    history.push(step);
    cluster = step.after;
  }
  return history;
}

function drawStep(cluster: Cluster, random: Random): HistoryStep {
  // Without volumes there is nothing to test.
  const wanted: readonly StepKind[] = cluster.volumes.length === 0 ? ['create a volume'] : stepKinds;
  const left = wanted.flatMap((kind) => Array.from({ length: kinds[kind].weight }, () => kind));
  for (const kind of random.shuffled(left)) {
    const step = kinds[kind].draw(cluster, random);
    if (step !== null) return { kind, ...step };
  }
  throw new Error('no step is possible, though glusterd can always be restarted or repaired');
}
