// A removal of bricks that no plan carries out: begun by hand, or by a plan that could not be stopped.
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { removalApproved, run, wide } from '../../../support/plans/removal-in-flight.ts';
import { stateOf } from '../../../support/plans/simulated-pool.ts';
import { found as foundIn } from './finding-cases.ts';

const volume = wide.volumes.vol1!;
const open = { ...wide, volumes: { vol1: { ...volume, leaving: ['gluster1:b2/vol1-2'] } } };

/** Without what is always found of a volume with two copies. */
const found: typeof foundIn = (...of) => foundIn(...of).filter(([code]) => code !== 'two-copies');

export const removalCases: [string, () => [string, string, string][], [string, string, string][]][] = [
  [
    'a removal that was begun and not ended',
    () => found(buildState(open), morning),
    [
      [
        'removal-open',
        'vol1',
        'the removal of gluster1:/bricks/b2/vol1-2 was started but neither committed nor stopped',
      ],
    ],
  ],
  [
    'no removal that a plan carries out',
    () => {
      const pool = removalApproved();
      run(pool, 2);
      return found(stateOf(pool), pool.now);
    },
    [],
  ],
];
