// Which locks make a maintenance wait, and which bricks are asked for theirs.
import { expect, test } from 'vitest';
import { serverNamed } from '../../../../coordinator/core/cluster/cluster.ts';
import { awaitLocks } from '../../../../coordinator/core/execution/protect-clients.ts';
import { beginMaintenance } from '../../../../coordinator/core/maintenance/follow-maintenance.ts';
import { findObstacles } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { writeLockInquiries } from '../../../../coordinator/core/maintenance/write-lock-inquiries.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { BrickLocks } from '../../../../shared/model/report/locks.ts';
import { alikeServers, buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { bricks } from '../../../support/reports/section-changes.ts';
import { all } from '../health/cause-states.ts';

const lock = { id: 'a', words: '/db by process 7 on web1', isLasting: true };
const held = { askedAt: morning, oldest: [lock] };
const none = { askedAt: morning, oldest: [] };
const young = { askedAt: morning, oldest: [{ ...lock, isLasting: false }] };
const old = { ...held, askedAt: morning - 600_000 };

/** The second server is in maintenance. */
function judge(lists: (BrickLocks | null)[], allowLockLoss = false) {
  const leaving = 'gluster2' as ServerName;
  const films = {
    kind: 'replicate' as const,
    members: lists.length,
    bricks: lists.map((_, at) => `gluster${at + 1}:b1/films`),
  };
  const change = all(...lists.map((locks, at) => onServer(`gluster${at + 1}`, bricks({ locks }))));
  const built = buildState({ servers: alikeServers(3, { b1: {} }), volumes: { films } }, { change });
  const maintenance = beginMaintenance(
    [leaving],
    { limitMs: 60_000, reason: null, by: 'ann', total: 1, allowLockLoss },
    morning,
  );
  const state = { ...built, intent: { ...built.intent, maintenance } };
  const cluster = viewCluster(state, morning);
  return {
    obstacles: findObstacles(state, cluster, serverNamed(cluster, leaving)!).join(),
    asked: [...writeLockInquiries(state, cluster).keys()].join(),
  };
}

const lost = /would lose their quorum.*: \/db by process 7 on web1\. Restart/;

test.each<[string, (BrickLocks | null)[], RegExp, string]>([
  ['all bricks have a lock', [held, held, held], /^$/, ''],
  ['a restarted brick lacks it', [held, held, none], lost, ''],
  ['only the leaving brick lacks it', [held, none, held], /^$/, ''],
  ['the leaving brick has the last one of a pair', [none, held], lost, ''],
  ['it is being taken', [young, young, none], /^$/, ''],
  ['the leaving brick does not answer', [held, null, none], lost, 'gluster2'],
  ['another list is missing', [held, held, null], /gluster3:\S+ are not listed yet/, 'gluster3'],
  [
    'a listing has failed',
    [held, held, { ...none, oldest: null }],
    /cannot be listed.*--allow-lock-loss/,
    '',
  ],
  [
    'a list is older than the maintenance',
    [{ ...held, askedAt: morning - 1 }, held, held],
    /not listed yet/,
    'gluster1',
  ],
  ['another list is old', [old, held, held], /gluster1:\S+ are not listed yet/, 'gluster1'],
])('if %s', (_, lists, obstacles, asked) => {
  expect(judge(lists)).toEqual({ obstacles: expect.stringMatching(obstacles), asked });
});

test('an accepted loss needs no lists', () => {
  expect(judge([held, held, null], true)).toEqual({ obstacles: '', asked: '' });
});

test('a restart of glusterd waits if it stops a brick that a lock needs', () => {
  const films = {
    kind: 'replicate' as const,
    members: 3,
    bricks: [1, 2, 3].map((n) => `gluster${n}:b1/films`),
  };
  const change = all(
    ...[held, held, none].map((locks, at) => onServer(`gluster${at + 1}`, bricks({ locks }))),
  );
  const cluster = viewCluster(
    buildState({ servers: alikeServers(3, { b1: {} }), volumes: { films } }, { change }),
    morning,
  );
  const waitOf = (copied: object[], risks: object[] = []) =>
    awaitLocks(
      { kind: 'restart-glusterd', server: 'gluster2', copied } as never,
      { risks } as never,
      cluster,
    );
  expect(waitOf([{ volume: 'films' }])).toMatchObject({ message: expect.stringMatching(lost) });
  expect([waitOf([]), waitOf([{ volume: 'films' }], [{ code: 'locks-lost' }])]).toEqual([null, null]);
});
