// Collects the risks of a plan. They follow from its steps and the cluster, so a proposal that has waited for days shows those of today.

import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { Risk } from '../../../../shared/model/plan/risk.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { portRisks } from '../../reach/port-gate.ts';
import { findStakes } from './find-stakes.ts';
import { type HarmfulKind, harmTable } from './harm-table.ts';
import { assessSteps } from './step-hazards.ts';

const kinds = Object.keys(harmTable) as HarmfulKind[];

/** The risks of running `steps` now, each once. Losses come first, then hazards. */
export function findRisks(steps: readonly Step[], cluster: Cluster, state: State): Risk[] {
  const risks = [
    ...findStakes(steps, cluster, state).flatMap(({ losses }) => losses),
    ...assessSteps(steps, { state, cluster }).risks(),
    ...kinds.flatMap((kind) => risksOfKind(kind, steps, cluster, state)),
    ...portRisks(steps, cluster),
  ];
  return [...new Map(risks.map(({ code, sentence }) => [sentence, { code, sentence }])).values()];
}

function risksOfKind<K extends HarmfulKind>(
  kind: K,
  steps: readonly Step[],
  cluster: Cluster,
  state: State,
): Risk[] {
  const own = steps.filter((step): step is StepOf<K> => step.kind === kind);
  return own.length === 0 ? [] : harmTable[kind].risks.flatMap((find) => find(own, cluster, state, steps));
}

/** The risks that `plan`, which has not started, has now. Only its placement knew whether the heal fits, so that risk is kept. */
export function currentRisks({ steps, risks }: Plan, cluster: Cluster, state: State): Risk[] {
  const found = findRisks(steps, cluster, state);
  const isKept = ({ code, sentence }: Risk): boolean =>
    code === 'heal-fills-disk' && !found.some((risk) => risk.sentence === sentence);
  return [...risks.filter(isKept), ...found];
}

export function withCurrentRisks<P extends Plan>(plan: P, cluster: Cluster, state: State): P {
  return { ...plan, risks: currentRisks(plan, cluster, state) };
}
