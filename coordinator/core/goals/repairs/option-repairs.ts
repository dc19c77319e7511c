// Repairs that change one option of a volume.
import { isSameValue } from '../../../../shared/model/volume/volume-options.ts';
import { asDeclared } from '../../cluster/declared-options.ts';
import { closedGates, gatesWithoutOptions } from '../../gates/volume-gates.ts';
import type { Repair } from './repair.ts';
import { draftForVolume, proofInVolume } from './volume-parts.ts';

export const weighLayout = setting('Weigh subvolumes by size', 'cluster.weighted-rebalance', 'on');

function setting(summary: string, option: string, value: string): Repair {
  return {
    summary,
    steps: ['set-option'],
    passesPlans: true,
    draft: draftForVolume(({ state, cluster, volume, on }) => {
      const declared = asDeclared(state.declaration?.cluster ?? null, on.volume).options[option];
      if (declared !== undefined && !isSameValue(option, declared, value))
        return { refusal: `cluster.toml declares ${option} = ${declared}: change it there to ${value}` };
      return {
        steps: [{ kind: 'set-option', ...on, option, value }],
        obstacles: closedGates({ cluster, volume }, gatesWithoutOptions(cluster, volume)),
      };
    }),
    whyNotEnded: proofInVolume(({ volume }) =>
      isSameValue(option, volume.options[option] ?? '', value) ? null : `${option} is not ${value}`,
    ),
  };
}
