// A census taker for tests of other verbs.
import type { CensusTaker } from '../../../../../agent/privileged/work/census/census-taker.ts';

export const noCensuses: CensusTaker = {
  of: () => undefined,
  take: () => Promise.resolve(),
  withCensuses: (gluster) => gluster,
  stop: () => Promise.resolve(),
};
