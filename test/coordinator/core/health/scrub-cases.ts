// What is found by a scrub.
import { scrubsOf, withScrubs } from '../../../../coordinator/core/cluster/scrubs.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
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
    'a heal of fragments that no scrub has checked',
    () => {
      const state = buildState(clusterWith({ kind: 'disperse', redundancy: 1 }));
      const record = scrubsOf(state, viewCluster(state, morning).volumes[0]!.volume);
      const sets = record.sets.map((set) => ({
        ...set,
        owed: { since: null, healed: [2], backAt: morning },
      }));
      return found({ ...state, scrubs: withScrubs(state.scrubs, [{ ...record, sets }]) }, morning);
    },
    [['heal-unchecked', 'vol1/1', 'the healed fragments in subvolume 1 of vol1 are not checked yet']],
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
