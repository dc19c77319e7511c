// The planted bugs about what Mortar does while no operator watches. They are part of the list in mutations.ts.
import type { Mutation } from './mutation.ts';

export const unattendedMutations: readonly Mutation[] = [
  {
    name: 'orders are sent although the save failed',
    file: 'coordinator/loop/activate.ts',
    find: 'isSaving = isSaved;',
    replace: 'isSaving = isSaved; if (!isSaved) edges.send(reconciliation.ordersToSend);',
    laws: ['5', 'chores'],
    foundBy: { seed: 1, focus: 'full-database' },
  },
  {
    name: 'files move by default',
    file: 'shared/model/policy/policy.ts',
    find: "balance: { mode: 'plan', minDifferencePercent",
    replace: "balance: { mode: 'auto', minDifferencePercent",
    laws: ['15'],
    foundBy: { seed: 1, focus: 'expansion' },
  },
  {
    name: 'a subvolume fills without a finding',
    file: 'coordinator/core/health/findings/space-findings.ts',
    find: "return [makeFinding('subvolume-filled', name, sentence)];",
    replace: 'return [];',
    laws: ['14'],
    foundBy: { seed: 1, focus: 'expansion' },
  },
];
