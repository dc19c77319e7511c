// Volumes that Mortar shows but never changes, because they use unsupported features.
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { listed } from '../cluster/wording.ts';

/** Why the volume is never changed, in one sentence; null if it may be. */
export function whyUnsupported({ name, unsupported = [] }: Volume): string | null {
  if (unsupported.length === 0) return null;
  const parts = listed([...new Set(unsupported.map(({ what }) => what))]);
  return `${name} has ${parts}, which Mortar does not support: it makes no change to this volume`;
}
