// Collects the risks of a plan. They follow from its steps and the cluster, so a proposal that has waited for days shows those of today.
import type { Plan } from '../../../shared/model/plan.ts';
import type { Risk } from '../../../shared/model/risk.ts';
import type { Step } from '../../../shared/model/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { accessRisks } from './access-risks.ts';
import { brickRisks } from './brick-risks.ts';
import { diskRisks } from './disk-risks.ts';
import { moveRisks } from './move-risks.ts';

type RiskFinder = (steps: readonly Step[], cluster: Cluster, state: State) => Risk[];

/** In the order in which risks are shown. */
const finders: readonly RiskFinder[] = [moveRisks, accessRisks, brickRisks, diskRisks];

/** The risks of running `steps` now, each once. */
export function findRisks(steps: readonly Step[], cluster: Cluster, state: State): Risk[] {
  const risks = finders.flatMap((find) => find(steps, cluster, state));
  return [...new Map(risks.map((risk) => [risk.sentence, risk])).values()];
}

/** Returns `plan`, which has not started, with the risks that it has now. */
export function withCurrentRisks<P extends Plan>(plan: P, cluster: Cluster, state: State): P {
  return { ...plan, risks: findRisks(plan.steps, cluster, state) };
}
