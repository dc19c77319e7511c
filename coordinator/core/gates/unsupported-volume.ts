// Volumes that Mortar shows but never changes, because they use unsupported features.
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { listed } from '../cluster/wording.ts';

/** Why the volume is never changed, in one sentence; null if it may be. */
export function whyUnsupported({ name, unsupported = [] }: Volume): string | null {
  if (unsupported.length === 0) return null;
  const parts = listed([...new Set(unsupported.map(({ what }) => what))]);
  return `${name} has ${parts}, which Mortar does not support: it makes no change to this volume`;
}

/**
 * What to check before bricks are added because old agents do not report it, in one sentence; null if not needed. Only volumes with two
 * copies can have a thin arbiter.
 */
export function whatIsNotTold({ name, kind, replicaCount, unsupported }: Volume): string | null {
  return unsupported !== undefined || kind !== 'replicate' || replicaCount !== 2
    ? null
    : `before you approve, check that ${name} has no thin arbiter: with one, add-brick crashes glusterd, and the agents are too old to report it. To check: gluster volume info ${name}`;
}
