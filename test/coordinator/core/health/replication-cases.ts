// What the workers of a geo-replicated volume report, and what is found.
import type { BrickReplica } from '../../../../shared/model/report/replication.ts';
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { target, withWorkers } from '../../../support/reports/geo-replicated.ts';
import { clusterWith, found } from './finding-cases.ts';

const minute = 60_000;

/** The first worker is active and the others are passive, unless `over` says otherwise for all of them or for the first one. */
function findWith(over: Partial<BrickReplica>, first: Partial<BrickReplica> = {}) {
  const change = withWorkers((server) => {
    const isFirst = server === 'gluster1';
    return { state: isFirst ? 'active' : 'passive', ...over, ...(isFirst && first) };
  });
  return found(buildState(clusterWith(), { change }));
}

const subject = `vol1/${target}`;
const what = `the geo-replication of vol1 to ${target}`;
const check = { at: morning, files: 16, differing: [], problem: null };

export const replicationCases: [string, () => [string, string, string][], [string, string, string][]][] = [
  ['nothing while all is copied', () => findWith({}, { check }), []],
  [
    'a session that has stopped',
    () => findWith({ state: 'stopped' }),
    [['replication-broken', subject, `${what} is stopped on gluster1, gluster2 and gluster3`]],
  ],
  [
    'workers that do not start, on all servers',
    () => findWith({ state: 'passive' }, { state: 'passive' }),
    [['replication-broken', subject, `${what} is not copying yet on gluster1, gluster2 and gluster3`]],
  ],
  [
    'a server that the session does not know, although another one copies the files',
    () => findWith({ state: 'missing' }, { state: 'active' }),
    [['replication-broken', subject, `${what} is not set up on gluster2 and gluster3`]],
  ],
  [
    'changes that are not copied for a long time',
    () => findWith({}, { behindSince: morning - 20 * minute }),
    [['replication-behind', subject, `${what} is 20m behind`]],
  ],
  ['nothing while changes are young', () => findWith({}, { behindSince: morning - minute / 2 }), []],
  [
    'copies that differ',
    () => findWith({}, { check: { ...check, differing: ['a/b', 'c'] } }),
    [['replica-differs', subject, `a/b and c of vol1 differ in ${target}`]],
  ],
  [
    'copies that cannot be compared',
    () => findWith({}, { check: { ...check, files: 0, problem: 'backup1:/copy cannot be mounted' } }),
    [
      [
        'replica-unchecked',
        subject,
        `vol1 cannot be compared with ${target}: backup1:/copy cannot be mounted`,
      ],
    ],
  ],
];
