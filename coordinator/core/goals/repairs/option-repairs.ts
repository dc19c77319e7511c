// Repairs that change options of a volume. They set the default instead of a reset: with GlusterFS 10, a reset also changes
// another option, for which servers with version 11 reject their peer.
import { defaultKeepFreePercent } from '../../../../shared/model/declared/root-slot.ts';
import { lookupOption } from '../../../../shared/model/volume/volume.ts';
import { isSameValue } from '../../../../shared/model/volume/volume-options.ts';
import { bricksOf } from '../../cluster/cluster.ts';
import { asDeclared } from '../../cluster/declared-options.ts';
import {
  fullWithReserve,
  keepsFree,
  keptPercentOn,
  reserveOption,
} from '../../cluster/space/root-reserve.ts';
import { listBricks } from '../../cluster/wording.ts';
import { harmfulOptionsOf } from '../../hazards/harmful-options.ts';
import type { Draft, NoDraft, Repair } from './repair.ts';
import { draftForVolume, proofInVolume, type VolumeRepairContext } from './volume-parts.ts';

export const weighLayout = setting('Weigh subvolumes by size', (context) =>
  draftOption(context, 'cluster.weighted-rebalance', 'on', [
    'existing directories change with the next rebalance',
  ]),
);

export const showHiddenFiles = setting(`Turn off ${lookupOption}`, (context) =>
  draftOption(context, lookupOption, 'off', ['this restores no lost file: compare the volume with a backup']),
);

export const stopForcingMode = setting('Stop forcing the mode of new files', (context) => {
  const note =
    'existing files can still read as empty: afterwards, follow "Files that read as empty" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host';
  return draftOption(
    context,
    'storage.force-create-mode',
    '0000',
    context.volume.subvolumes.length > 1 ? [note] : [],
  );
});

export const cureOptions = setting('Correct the harmful options', (context) => {
  const drafts = harmfulOptionsOf(context.volume)
    .filter(({ code = 'options-harmful' }) => code === context.finding.code)
    .map(({ option, when, harm, cure }) =>
      draftOption(context, option, cure, [`${option} ${when}: ${harm}`]),
    );
  const plans = drafts.filter((draft) => 'steps' in draft);
  return (
    drafts.find((draft) => 'refusal' in draft) ?? {
      steps: plans.flatMap(({ steps }) => steps),
      reasons: plans.flatMap(({ reasons = [] }) => reasons),
    }
  );
});

export const restoreReserve = setting('Restore the default reserve', (context) => {
  const full = fullWithReserve(bricksOf(context.volume), 1);
  const notes = full
    ? [`${listBricks([full])} is nearly full, and refuses writes while less than 1% is free`]
    : [];
  return draftOption(context, reserveOption, '1', notes);
});

export const reserveForSystem = setting('Reserve space for the system', (context) => {
  const { member, volume } = context;
  const percent = member?.server ? keptPercentOn(member.server) : defaultKeepFreePercent;
  // A reserve in bytes can be a larger share of a smaller disk.
  const kept = bricksOf(volume).filter(
    ({ brick, filesystem }) =>
      !brick.isArbiter && filesystem?.isRoot && keepsFree(volume.volume, filesystem, percent + 1),
  );
  if (kept.length > 0) return { refusal: `${percent}% would lower the reserve of ${listBricks(kept)}` };
  return draftOption(context, reserveOption, `${percent}`, [
    `clients lose ${percent}% of every brick of the volume`,
  ]);
});

/** Refuses if the option is declared with another value, because Mortar would set that again. */
export function draftOption(
  { state, on }: VolumeRepairContext,
  option: string,
  value: string,
  reasons: readonly string[] = [],
): Draft | NoDraft {
  const declared = asDeclared(state.declaration?.cluster ?? null, on.volume).options[option];
  if (declared === undefined || isSameValue(option, declared, value))
    return { steps: [{ kind: 'set-option', ...on, option, value }], reasons };
  return {
    refusal: `${option} of ${on.volume} is declared as ${declared}: change it to "${value}" in cluster.toml, and run mortar apply -f cluster.toml`,
  };
}

function setting(summary: string, draft: (context: VolumeRepairContext) => Draft | NoDraft): Repair {
  return {
    summary,
    steps: ['set-option'],
    passesPlans: true,
    draft: draftForVolume(draft),
    whyNotEnded: proofInVolume(({ volume: { options } }, { steps }) => {
      const [changed] = steps.flatMap((step) =>
        step.kind === 'set-option' && !isSameValue(step.option, options[step.option] ?? '', step.value)
          ? step.option
          : [],
      );
      return changed === undefined ? null : `${changed} was changed again`;
    }),
  };
}
