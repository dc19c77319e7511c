// Collects the risks of a plan. They follow from its steps and the cluster, so a proposal that has waited for days shows those of today.

import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Risk } from '../../../shared/model/plan/risk.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { effectsIn } from '../hazards/assess.ts';
import { hazardTable } from '../hazards/hazard-table.ts';
import { accessRisks } from './access-risks.ts';
import { brickRisks } from './brick-risks.ts';
import { movesFiles } from './check-move.ts';
import { copyRisks } from './copy-risks.ts';
import { diskRisks } from './disk-risks.ts';
import { endingRisks } from './ending-risks.ts';
import { replacementRisks } from './replacement-risks.ts';
import { startRisks } from './start-risks.ts';
import { assessSteps } from './step-hazards.ts';
import { unverifiedRisks } from './verified-moves.ts';

type RiskFinder = (steps: readonly Step[], cluster: Cluster, state: State) => Risk[];

/** In the order in which risks are shown. */
const finders: readonly RiskFinder[] = [
  replacementRisks,
  (steps, cluster, state) => assessSteps(steps, { state, cluster }).risks(),
  unverifiedRisks,
  accessRisks,
  brickRisks,
  diskRisks,
  startRisks,
  copyRisks,
  endingRisks,
];

/** The risks of running `steps` now, each once. */
export function findRisks(steps: readonly Step[], cluster: Cluster, state: State): Risk[] {
  const risks = finders.flatMap((find) => find(steps, cluster, state));
  return [...new Map(risks.map((risk) => [risk.sentence, risk])).values()];
}

/** The risks that `plan`, which has not started, has now. Only its placement knew whether the heal fits, so that risk is kept. */
export function currentRisks({ steps, risks = [] }: Plan, cluster: Cluster, state: State): Risk[] {
  return [...risks.filter(({ code }) => code === 'heal-fills-disk'), ...findRisks(steps, cluster, state)];
}

export function withCurrentRisks<P extends Plan>(plan: P, cluster: Cluster, state: State): P {
  return { ...plan, risks: currentRisks(plan, cluster, state) };
}

/** The risks when `plan` was written or approved. Older versions recorded none, but their moves have the same. */
export function recordedRisks({ steps, risks }: Plan): Risk[] {
  return risks ?? (steps.some(movesFiles) ? [...risksOfEveryMove] : []);
}

const risksOfEveryMove: readonly Risk[] = effectsIn(hazardTable, 'warn', ['move']).flatMap(
  ({ effect: { code, detect } }) => (typeof detect === 'string' ? { code, sentence: detect } : []),
);
