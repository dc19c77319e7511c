// Turns cluster.lookup-optimize off before a fix-layout, for clients that mount a directory (clients/directory-mounts.ts).
import type { ServerName } from '../../../shared/model/names.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { isSharded } from '../../../shared/model/volume/volume.ts';
import { hasDirectoryMounts } from '../clients/directory-mounts.ts';
import {
  areFilesHidden,
  lookupOption,
  whyNeverMoved,
  whyOlderFilesHidden,
  whyOptionStays,
} from '../gates/rebalance-gates.ts';
import { movesFiles, turnsLookupOptimizeOff } from './check-move.ts';
import { stepsToFindFiles } from './move-steps.ts';
import type { VolumeContext, VolumeInCluster } from './policy-of.ts';

/**
 * The option stays on if it is declared so.
 * Writes to a nearly full sharded volume fail more often without it, so there it also stays on unless such a client is known.
 */
export function stepsBeforeLayout(
  { state, cluster, volume: { volume } }: VolumeContext,
  server: ServerName,
): Step[] {
  const staysOn =
    whyOptionStays(volume, state.declaration?.cluster ?? null) !== null ||
    (isSharded(volume) && !hasDirectoryMounts(cluster, volume));
  return staysOn ? [] : stepsToFindFiles(volume, server);
}

/** The plan's note about the option if `steps` fix the layout. */
export function layoutNote(steps: readonly Step[], { volume: { volume } }: VolumeInCluster): string[] {
  const isTurnedOff = areFilesHidden(volume) && steps.some(turnsLookupOptimizeOff);
  const note = `${lookupOption} is turned off and stays off: clients that mount a directory would otherwise miss older files`;
  return isTurnedOff && steps.some(({ kind }) => kind === 'fix-layout') ? [note] : [];
}

/** Why a proposal with `steps` is outdated: it would hide files from known clients, and a new one would not. Null if it is not. */
export function whyLayoutHidesFiles(
  steps: readonly Step[],
  { state, cluster, volume }: VolumeContext,
): string | null {
  if (!steps.some(({ kind }) => kind === 'fix-layout') || steps.some(turnsLookupOptimizeOff)) return null;
  return whyOlderFilesHidden(cluster, volume.volume, state.declaration?.cluster ?? null);
}

/** The same for either step that can follow the add-brick of an expansion. */
export function whyEndingUnsafe(steps: readonly Step[], context: VolumeContext): string | null {
  return steps.some(movesFiles)
    ? whyNeverMoved(context.volume, context.state.declaration?.cluster ?? null)
    : whyLayoutHidesFiles(steps, context);
}
