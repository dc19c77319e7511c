// What is found where a glusterd has something that cannot be read there, or not where it is read first.
import type { Gluster, Unread } from '../../../../shared/model/report/gluster.ts';
import { buildState, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { clusterWith, type findingCases, found, seen, withChange } from './finding-cases.ts';

const foundWhere = (change: (gluster: Gluster) => Partial<Gluster>) =>
  found(
    withChange('gluster2', ({ gluster }) => {
      const value = seenValue(gluster);
      return { gluster: seen({ ...value, ...change(value) }) };
    }),
  );

const unread = (entry: Partial<Unread>): Unread[] => [
  { kind: 'volume', name: null, id: null, problem: 'its status is "Sideways"', ...entry },
];

const problem = 'Failed to get daemon state';
const reset = { taskId: 'task-1', status: 'completed', failures: 0, skipped: 0, isReset: true } as const;

export const unreadCases: typeof findingCases = [
  [
    'a volume that one server cannot read',
    () =>
      foundWhere(({ volumes }) => {
        const [volume] = volumes;
        return { volumes: [], unread: unread({ name: 'vol1', id: volume?.id ?? null }) };
      }),
    [['volume-unreadable', 'vol1', 'gluster2 cannot read the volume vol1: its status is "Sideways"']],
  ],
  [
    'a volume of which nothing can be read',
    () => foundWhere(() => ({ unread: unread({}) })),
    [
      [
        'volume-unreadable',
        'gluster2',
        'gluster2 cannot read a volume of its glusterd: its status is "Sideways"',
      ],
    ],
  ],
  [
    'bricks that clients do not get',
    () =>
      foundWhere(({ volumes: [volume] }) => ({
        unread: unread({ name: 'vol1', id: volume?.id ?? null, problem: 'too few', listedBrickCount: 6 }),
      })),
    [['bricks-half-added', 'vol1', 'vol1 has half-added bricks on gluster2: too few']],
  ],
  [
    'a server that is being probed',
    () =>
      foundWhere(() => ({ unread: unread({ kind: 'peer', name: 'gluster9', problem: 'it has no UUID' }) })),
    [['peer-unreadable', 'gluster9', 'gluster2 cannot read the peer gluster9: it has no UUID']],
  ],
  [
    'a get-state that fails since a brick was replaced',
    () => {
      const cluster = clusterWith();
      const volumes = { vol1: { ...cluster.volumes.vol1!, rebalance: reset } };
      const change: NonNullable<Parameters<typeof buildState>[1]>['change'] = (report) => {
        const gluster = seen({ ...seenValue(report.sections.gluster), stateProblem: problem });
        return { ...report, sections: { ...report.sections, gluster } };
      };
      return found(buildState({ ...cluster, volumes }, { change }));
    },
    [
      [
        'get-state-fails',
        'vol1',
        'the command gluster get-state fails on gluster1, gluster2 and gluster3 since a brick of vol1 was replaced or reset',
      ],
    ],
  ],
  [
    'a get-state that fails for another reason',
    () => foundWhere(() => ({ stateProblem: 'ENOSPC: no space left on device' })),
    [
      [
        'get-state-fails',
        'gluster2',
        'the command gluster get-state fails on gluster2: ENOSPC: no space left on device',
      ],
    ],
  ],
];
