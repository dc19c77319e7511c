// What is found by a scrub.
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { clusterWith, difference, scrubbed, scrubResult } from '../../../support/reports/scrub-results.ts';
import { type findingCases, found } from './finding-cases.ts';

const result = scrubResult({ differences: [difference('/a'), difference('/b', { outliers: [] })] });
const unread = scrubResult({ unreadable: { count: 1, examples: ['/a'] } });

export const scrubCases: typeof findingCases = [
  [
    'a name that a scrub cannot read',
    () => found(scrubbed(buildState(clusterWith()), { result: unread }), morning),
    [
      [
        'scrub-incomplete',
        'vol1',
        'no difference was found in vol1 (1200 names: metadata and content), but the copies are not proved equal: 1 name could not be read (/a)',
      ],
    ],
  ],
  [
    'copies that differ',
    () => found(scrubbed(buildState(clusterWith()), { result }), morning),
    [
      [
        'copies-differ',
        'vol1',
        'the copies of 2 names in vol1 differ: /a and /b; for 1, no majority shows which copy is right',
      ],
    ],
  ],
];
