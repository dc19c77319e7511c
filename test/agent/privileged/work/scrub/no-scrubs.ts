// Scrubs for tests of other verbs.
import type { Scrubs } from '../../../../../agent/privileged/work/scrub/scrubs.ts';

export const noScrubs: Scrubs = {
  of: () => undefined,
  take: () => Promise.resolve(),
  withScrubs: (gluster) => Promise.resolve(gluster),
};
