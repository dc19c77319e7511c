// Selects the Debian versions, and thus the GlusterFS versions, for expensive tests: bookworm has 10.3, trixie 11.1.
import { type Distribution, distributions } from './host/lab-record.ts';
import { wantsAllCases } from './shortcuts.ts';

/** Returns all of them with MORTAR_LAB_ALL=1, which `npm run test:all` sets; otherwise only the first. */
export function triedDistributions(): readonly Distribution[] {
  return wantsAllCases() ? distributions : distributions.slice(0, 1);
}
