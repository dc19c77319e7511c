// Finds features of a volume that Mortar does not support, from its `info` in glusterd's store; get-state and `volume info` do not show
// them. Unknown counts and unknown kinds of bricks are unsupported, so future volume types are detected too. One example is a thin arbiter:
// add-brick crashes glusterd on such a volume, and the other changes are not available.
import type { UnsupportedPart } from '../../../shared/model/volume.ts';

/** No redundancy, replica, disperse. */
const knownTypes: ReadonlySet<string> = new Set(['0', '2', '4']);
const knownCounts: ReadonlySet<string> = new Set([
  'sub_count',
  'replica_count',
  'arbiter_count',
  'disperse_count',
  'redundancy_count',
]);
const mostParts = 16;

/**
 * Returns the unsupported features in the text of an `info` file. The file also contains secrets, so only counts and the hosts of bricks
 * are returned.
 */
export function unsupportedParts(info: string): UnsupportedPart[] {
  const parts = info.split('\n').flatMap((line): UnsupportedPart[] => {
    const [, key = '', value = ''] = /^([^=]+)=(.*)$/.exec(line) ?? [];
    const kind = /^([a-z-]+)-brick-\d+$/.exec(key)?.[1];
    if (kind !== undefined) {
      const what = kind === 'ta' ? 'a thin arbiter' : `a brick of the kind "${kind}"`;
      return [{ what, host: value.slice(0, Math.max(0, value.lastIndexOf(':'))).toLowerCase() || null }];
    }
    return isSupported(key, value) ? [] : [{ what: `${key}=${value}`, host: null }];
  });
  return parts.slice(0, mostParts);
}

function isSupported(key: string, value: string): boolean {
  if (key === 'type') return knownTypes.has(value);
  if (key === 'tier-enabled') return value === '0';
  // A stripe of one brick is not a stripe. A thin arbiter is counted here but has a line of its own.
  if (key === 'stripe_count') return value === '0' || value === '1';
  if (key === 'thin_arbiter_count' || knownCounts.has(key)) return true;
  return !/^[a-z_]+_count$/.test(key) || !/^[1-9]\d{0,9}$/.test(value);
}
