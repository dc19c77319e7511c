// A scrubber for tests of other verbs.
import type { Scrubber } from '../../../../../agent/privileged/work/scrub/scrubber.ts';

export const noScrubs: Scrubber = {
  of: () => undefined,
  take: () => Promise.resolve(),
  withScrubs: (gluster) => Promise.resolve(gluster),
  stop: () => Promise.resolve(),
};
