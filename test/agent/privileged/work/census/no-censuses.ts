// Censuses for tests of other verbs.
import type { Censuses } from '../../../../../agent/privileged/work/census/censuses.ts';

export const noCensuses: Censuses = {
  of: () => undefined,
  take: () => Promise.resolve(),
  withCensuses: (gluster) => gluster,
};
