// Previews the repair of differences, and checks tables of cases by its actions.
import { expect, test } from 'vitest';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import type { LevelCopies } from '../../../../../shared/model/plan/level-copies.ts';
import type { RepairChoices } from '../../../../../shared/model/plan/repair.ts';
import type { Difference } from '../../../../../shared/model/report/scrub.ts';
import { buildState, type VolumeSpec } from '../../../../support/clusters/cluster-builder.ts';
import { previewRepair } from '../../../../support/plans/repairs.ts';
import { clusterWith, scrubbed, scrubResult } from '../../../../support/reports/scrub-results.ts';

export function stateWith(differences: Difference[], shape: Partial<VolumeSpec> = {}): State {
  return scrubbed(buildState(clusterWith(shape)), { result: scrubResult({ differences }) });
}

export function preview(
  differences: Difference[],
  choices: RepairChoices = {},
  shape: Partial<VolumeSpec> = {},
) {
  return previewRepair(stateWith(differences, shape), 'copies-differ', 'vol1', choices);
}

/** One line for each action, with bricks counted from 1; or the refusal. */
function actions(...given: Parameters<typeof preview>): string[] | string {
  const { plan, decision } = preview(...given);
  if (plan === null) return decision.sentence;
  return (plan.steps as LevelCopies[]).flatMap(({ stage, position, changes, sharded, names }) => [
    ...sharded.map(({ path }) => `${position + 1}: save all of ${path}`),
    ...changes.map(({ path, fate }) => {
      const what = `${position + 1}: ${stage === 'save' ? 'save' : fate.kind} ${path}`;
      if (stage === 'save' || fate.kind === 'remove') return what;
      if (fate.kind === 'rename') return `${what} to ${fate.to}`;
      const cut = fate.cut ? `, cut to ${fate.cut.fileBytes}` : '';
      return `${what}${fate.isOfContent ? '' : ' (metadata)'} from ${fate.keepers.map((each) => each + 1)}${cut}`;
    }),
    ...names.map(({ path, kept }) => `${kept ? 'heal' : 'gone'} ${path}`),
  ]);
}

export type Case = [title: string, Difference[], RepairChoices, string[] | RegExp, Partial<VolumeSpec>?];

export function check(cases: Case[]): void {
  test.each(cases)('%s', (_, differences, choices, expected, shape = {}) => {
    const found = actions(differences, choices, shape);
    if (expected instanceof RegExp) expect(found).toMatch(expected);
    else expect(found).toEqual(expected);
  });
}
