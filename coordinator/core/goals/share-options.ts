// The options that a volume with shares needs, because of faults in GlusterFS. A declared value stays, because it would be set again.
import type { ServerName } from '../../../shared/model/names.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { lookupOption, type Volume } from '../../../shared/model/volume/volume.ts';
import type { State } from '../cluster/state.ts';
import { areFilesHidden } from '../hazards/files-hidden.ts';
import { optionStep } from '../plans/risks/step-hazards.ts';

export const aggregateOption = 'performance.aggregate-size';

/**
 * Clients merge small writes in a buffer. If a quota accepts only a part of it, GlusterFS 10 and 11 append the next writes beyond its end.
 * The mount then crashes, or NFS-Ganesha with all its exports. Clients read the option only when they mount.
 */
export function stepsToStopMerging(state: State, volume: Volume, server: ServerName): Step[] {
  if (volume.options[aggregateOption] === '0' || isDeclared(state, volume, aggregateOption)) return [];
  return [optionStep(volume, server, aggregateOption, '0')];
}

/** Clients mount the directory of a share, and would miss files after an expansion (directory-mounts.ts). */
export function lookupSteps(state: State, volume: Volume, server: ServerName): Step[] {
  if (!areFilesHidden(volume) || isDeclared(state, volume, lookupOption)) return [];
  return [optionStep(volume, server, lookupOption, 'off')];
}

function isDeclared({ declaration }: State, volume: Volume, option: string): boolean {
  return declaration?.cluster.volumes.find(({ name }) => name === volume.name)?.options[option] !== undefined;
}
