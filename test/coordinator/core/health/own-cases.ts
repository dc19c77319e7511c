// What each finding about the coordinator itself follows from.

import { type OwnCondition, soundCondition } from '../../../../coordinator/core/cluster/own-condition.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { clusterWith, type findingCases, found } from './finding-cases.ts';

const gibibyte = 1024 ** 3;
const disk = { freeBytes: 9 * gibibyte, tookMs: 3, problem: null };

/** With a server that has been silent for a minute. */
const foundWith = (own: Partial<OwnCondition>) =>
  found(
    buildState(clusterWith(), {
      silentMs: { gluster3: 60_000 },
      rest: { own: { ...soundCondition, ...own } },
    }),
  );

const silent = [
  'server-silent',
  'gluster3',
  'gluster3 is offline: last seen at 2026-11-21 09:59:00Z',
] as const;

const member = (name: string, isOnline: boolean | null) => ({
  name,
  isOnline,
  lag: null,
  version: null,
  problem: null,
});

export const ownCases: typeof findingCases = [
  [
    'a coordinator of two that does not reach the other',
    () =>
      foundWith({
        group: {
          self: 'a',
          leader: null,
          hasMajority: false,
          members: [member('a', null), member('b', null)],
        },
      }),
    [
      ['no-majority', 'a', 'a reaches no majority of the coordinators, so it changes nothing'],
      [...silent],
      [
        'standby-missing',
        'coordinators',
        'the group has 2 of 3 coordinators: if one fails, Mortar changes nothing',
      ],
    ],
  ],
  [
    'a group that has just called a single coordinator',
    () => foundWith({ otherGroupAt: morning - 3_000 }),
    [['second-leader', 'coordinator', 'a group of coordinators manages this cluster too'], [...silent]],
  ],
  ['a group that no longer calls', () => foundWith({ otherGroupAt: morning - 61_000 }), [[...silent]]],
  [
    'a bus that is away, and no silence',
    () => foundWith({ bus: { isThere: false, since: morning - 60_000 } }),
    [
      [
        'bus-away',
        'coordinator',
        'the coordinator has not reached the bus since 2026-11-21 09:59:00Z: there is no recent data from any server',
      ],
    ],
  ],
  [
    'no silence right after the bus is back',
    () => foundWith({ bus: { isThere: true, since: morning - 29_000 } }),
    [],
  ],
  [
    'a silence that lasts',
    () => foundWith({ bus: { isThere: true, since: morning - 31_000 } }),
    [[...silent]],
  ],
  [
    'a disk that is nearly full and slow',
    () => foundWith({ disk: { ...disk, freeBytes: gibibyte / 4, tookMs: 2_500 } }),
    [
      [...silent],
      ['coordinator-disk-low', 'coordinator', 'the disk of the coordinator has 256 MiB free'],
      ['coordinator-disk-slow', 'coordinator', 'the disk of the coordinator took 2.5s to write 4 KiB'],
    ],
  ],
  [
    'a cache that cannot be opened',
    () => foundWith({ cacheProblem: 'cache.db is in use' }),
    [
      [...silent],
      [
        'coordinator-without-cache',
        'coordinator',
        'the coordinator runs without its history and stores none: cache.db is in use',
      ],
    ],
  ],
  [
    'a server that is not confirmed after a restore',
    () => foundWith({ unconfirmed: ['gluster4' as ServerName] }),
    [[...silent], ['servers-unconfirmed', 'coordinator', 'Not confirmed since the restore: gluster4']],
  ],
  [
    'a certificate that was not renewed',
    () => foundWith({ certificate: { from: morning - 84 * dayMs, until: morning + 6 * dayMs } }),
    [
      [...silent],
      ['api-certificate', 'coordinator', 'the certificate of the API expires at 2026-11-27 10:00:00Z'],
    ],
  ],
  [
    'a token that was not renewed',
    () =>
      foundWith({
        tokens: [
          {
            id: 'a1',
            name: 'nagios',
            role: 'viewer',
            createdAt: morning - 84 * dayMs,
            expiresAt: morning + 6 * dayMs,
          },
        ],
      }),
    [[...silent], ['token-expires', 'nagios', 'the API token of nagios expires at 2026-11-27 10:00:00Z']],
  ],
  [
    'a certificate that cannot be read',
    () => foundWith({ certificate: 'unusable' }),
    [
      [...silent],
      [
        'api-certificate',
        'coordinator',
        'the certificate of the API is invalid or cannot be read: the coordinator uses its own, which other hosts do not trust',
      ],
    ],
  ],
  [
    'nothing of one that is valid for a few days and still young',
    () => foundWith({ certificate: { from: morning - 2 * dayMs, until: morning + 4 * dayMs } }),
    [[...silent]],
  ],
  ['nothing of a disk that is well', () => foundWith({ disk }), [[...silent]]],
  [
    'a database that cannot be written',
    () => foundWith({ unsaved: { since: morning - 1_000, why: 'its filesystem is full' } }),
    [
      [
        'coordinator-cannot-save',
        'coordinator',
        'the coordinator has been unable to save anything since 2026-11-21 09:59:59Z: its filesystem is full',
      ],
      [...silent],
    ],
  ],
  [
    'a row of another version, while nothing has taken its place',
    () =>
      foundWith({
        leftOut: [
          { kind: 'plan', name: 'grow-films-1', problem: '/goal is new', instead: null },
          { kind: 'policy', name: 'films', problem: '/x is new', instead: {} },
        ],
      }),
    [
      [...silent],
      [
        'stored-row-unknown',
        'grow-films-1',
        'this version of Mortar cannot read the plan grow-films-1 in the coordinator’s database (/goal is new): it is not continued',
      ],
    ],
  ],
];
