// Repairs of who may mount a volume: closing an open one, and keeping its list current as Mortar's own hosts come and go.
import { unaskedTable } from '../../chores/unasked-table.ts';
import { accessUpdates, optionsForClients, setsAccess } from '../../clients/kept-access.ts';
import { seenClients } from '../../clients/seen-clients.ts';
import type { WantedOption } from '../../cluster/declared-options.ts';
import { runningPlans } from '../../plans/stored-plans.ts';
import type { Draft, Repair } from './repair.ts';
import { draftForVolume, proofInVolume, type VolumeRepairContext } from './volume-parts.ts';

const whyNotEnded = proofInVolume(() => null);

export const closeVolume: Repair = {
  summary: 'Admit only the known clients',
  steps: ['set-option'],
  draft: draftForVolume((context) => draftOf(context, optionsForClients(context, seenClients(context)))),
  whyNotEnded,
  unattended: () => 'propose',
};

export const updateOwnHosts: Repair = {
  summary: 'Update the list of hosts',
  steps: ['set-option'],
  // New bricks wait for it.
  passesPlans: true,
  draft: draftForVolume((context) => {
    const { state, on } = context;
    // Between its two steps, such a plan has a list that does not match the record.
    const changing = runningPlans(state).filter(({ plan, steps }) =>
      plan.steps.some(
        (step, at) => setsAccess(step) && step.volume === on.volume && steps[at]?.status !== 'done',
      ),
    );
    const obstacles = changing.map(({ plan }) => `${plan.id} is changing the list`);
    return { ...draftOf(context, accessUpdates(context)), obstacles };
  }),
  whyNotEnded,
  // The next host may come or go before the reports show this change.
  isPartial: () => true,
  restMs: unaskedTable['keep-access'].rests.failed,
  unattended: () => 'start',
};

function draftOf({ on }: VolumeRepairContext, options: readonly WantedOption[]): Draft {
  return { steps: options.map((option) => ({ kind: 'set-option', ...on, ...option })) };
}
