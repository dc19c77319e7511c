// Plans that cannot continue.
import { minuteMs } from '../../../../shared/lib/time.ts';
import { directory, poolAt } from '../../../support/plans/plan-in-flight.ts';
import { half, run, started } from '../../../support/plans/running-replacement.ts';
import { stateOf } from '../../../support/plans/simulated-pool.ts';
import { found } from './finding-cases.ts';

const isStuck = ([code]: string[]) => code === 'plan-stuck';
const stuck = 'replace-vol1-20261121t100000z is stuck';

function withoutDirectoryAfter(ms: number) {
  const { pool } = poolAt(directory);
  pool.now += ms;
  return found(stateOf(pool), pool.now).filter(isStuck);
}

export const stuckCases: [string, () => [string, string, string][], [string, string, string][]][] = [
  ['nothing of a directory that was just ordered', () => withoutDirectoryAfter(minuteMs - 1), []],
  [
    'a directory that is not created',
    () => withoutDirectoryAfter(minuteMs),
    [
      [
        'plan-stuck',
        'vol1',
        'grow-vol1-20261121t100000z is stuck: gluster2 has not created /bricks/b2/vol1-2, which was ordered at 2026-11-21 10:00:00Z',
      ],
    ],
  ],
  [
    'a heal without progress',
    () => {
      const pool = started();
      run(pool, 5, half);
      pool.now += 30 * minuteMs;
      return found(stateOf(pool, half), pool.now).filter(isStuck);
    },
    [
      [
        'plan-stuck',
        'vol1',
        `${stuck}: the heal of vol1 has made no progress since 2026-11-21 10:00:03Z. For the errors, see /var/log/glusterfs/glustershd.log on its servers`,
      ],
    ],
  ],
  [
    'a step that waits for an operator',
    () => {
      const pool = started();
      run(pool, 2);
      Object.assign(pool.cluster.volumes.vol1 ?? {}, { options: { 'cluster.self-heal-daemon': 'off' } });
      run(pool, 3, half);
      return found(stateOf(pool, half), pool.now).filter(isStuck);
    },
    [
      [
        'plan-stuck',
        'vol1',
        `${stuck}: self-heal is turned off for vol1, so the new brick would stay empty. To turn it on: gluster volume heal vol1 enable`,
      ],
    ],
  ],
];
