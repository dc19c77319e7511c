// Connects steps with the table of hazards: the options that a plan sets first, and what written steps would run into.

import type { ServerName } from '../../../../shared/model/names.ts';
import type { Risk } from '../../../../shared/model/plan/risk.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { volumeById } from '../../cluster/cluster.ts';
import { assess, effectsIn } from '../../hazards/assess.ts';
import { type Operation, type Situation, setsOption } from '../../hazards/hazard.ts';
import { hazardTable } from '../../hazards/hazard-table.ts';
import { harmOf } from './harm-table.ts';

type World = Pick<Situation, 'state' | 'cluster' | 'isOrdering'>;

function operationsIn(steps: readonly Step[]): Operation[] {
  return steps.flatMap((step) => harmOf(step).operations);
}

/** Assesses each volume that `steps` change for the operations among them. */
export function assessSteps(
  steps: readonly Step[],
  world: World,
): { refusals(): string[]; waits(): string[]; risks(): Risk[] } {
  const byVolume = Map.groupBy(steps, (step) => ('volumeId' in step ? step.volumeId : null));
  const parts = [...byVolume].flatMap(([id, own]) => {
    const volume = id === null ? undefined : volumeById(world.cluster, id);
    if (volume === undefined) return [];
    const leaving = own.flatMap((step) =>
      step.kind === 'remove-brick-start' || step.kind === 'remove-brick-commit' ? step.bricks : [],
    );
    return { hazards: assess({ ...world, volume, steps: own, leaving }), asked: operationsIn(own) };
  });
  return {
    refusals: () => parts.flatMap(({ hazards, asked }) => hazards.refusals(...asked)),
    waits: () => parts.flatMap(({ hazards, asked }) => hazards.waits(...asked)),
    risks: () => parts.flatMap(({ hazards, asked }) => hazards.risks(...asked)),
  };
}

/** Precedes `steps` with those that set the options which their operations need. */
export function withSettings(steps: readonly Step[], situation: Situation, server: ServerName): Step[] {
  const { volume } = situation.volume;
  const settings = new Set(operationsIn(steps).flatMap(assess(situation).settings));
  return [
    ...settings.values().map(({ option, value }) => optionStep(volume, server, option, value)),
    ...steps,
  ];
}

export function optionStep({ name, id }: Volume, server: ServerName, option: string, value: string): Step {
  return { kind: 'set-option', server, volume: name, volumeId: id, option, value };
}

/** The plan's notes about the options that `steps` set for `operation`. */
export function settingNotes(steps: readonly Step[], operation: Operation): string[] {
  if (!operationsIn(steps).includes(operation)) return [];
  return effectsIn(hazardTable, 'set-first', [operation]).flatMap(({ effect: { setting } }) =>
    steps.some((step) => setsOption(step, setting)) ? setting.note : [],
  );
}
