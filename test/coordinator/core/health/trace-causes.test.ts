// One cause, one finding: of everything that follows from a server, its glusterd or its peers the same state says so. Each case has all
// findings that there are, and behind an arrow those that each follows from.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { buildState, onServer, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import {
  all,
  big,
  bricks,
  emptied,
  films,
  gone,
  half,
  later,
  reinstalled,
  rejected,
  sees,
  servers,
  traced,
} from './cause-states.ts';
import { seen } from './finding-cases.ts';

test.each<[string, () => State, string[]]>([
  [
    'a dead server',
    () =>
      buildState(
        { servers, volumes: { ...films, ...big } },
        {
          ...gone('gluster3'),
          change: all(
            sees('gluster1', 'gluster3', 'Peer in Cluster', false),
            sees('gluster2', 'gluster3', 'Peer in Cluster', false),
          ),
        },
      ),
    [
      'server-dead gluster3',
      'brick-down gluster3:/bricks/b1/films <- server-dead gluster3',
      'brick-down gluster3:/bricks/b2/big <- server-dead gluster3',
      'peer-disconnected gluster3 <- server-dead gluster3',
      'subvolume-down big/2 <- server-dead gluster3',
    ],
  ],
  [
    'a dead server, and a brick of the same set that was killed elsewhere',
    () =>
      buildState(
        { servers, volumes: films },
        { ...gone('gluster3'), change: bricks('gluster1', { isUp: false }) },
      ),
    [
      'brick-down gluster1:/bricks/b1/films',
      'server-dead gluster3',
      'brick-down gluster3:/bricks/b1/films <- server-dead gluster3',
      'subvolume-down films/1 <- brick-down gluster1:/bricks/b1/films, server-dead gluster3',
    ],
  ],
  [
    'a server whose glusterd was stopped, and its bricks with it',
    () =>
      buildState(
        { servers, volumes: { ...films, ...big }, withoutGlusterd: ['gluster3'] },
        {
          change: all(
            bricks('gluster3', { isUp: false }),
            sees('gluster1', 'gluster3', 'Peer in Cluster', false),
          ),
        },
      ),
    [
      'glusterd-down gluster3',
      'brick-down gluster3:/bricks/b1/films <- glusterd-down gluster3',
      'brick-down gluster3:/bricks/b2/big <- glusterd-down gluster3',
      'peer-disconnected gluster3 <- glusterd-down gluster3',
      'subvolume-down big/2 <- glusterd-down gluster3',
    ],
  ],
  [
    'a server that was installed again',
    () =>
      later(
        buildState(
          { servers, volumes: big },
          {
            change: all(
              reinstalled,
              sees('gluster1', 'gluster3', rejected),
              sees('gluster2', 'gluster3', rejected),
            ),
          },
        ),
      ),
    [
      'peer-identity-changed gluster3',
      'brick-down gluster3:/bricks/b2/big <- peer-identity-changed gluster3',
      'peer-disconnected gluster3 <- peer-identity-changed gluster3',
      'subvolume-down big/2 <- peer-identity-changed gluster3',
    ],
  ],
  [
    'a volume of which one server has another configuration, and so is rejected',
    () =>
      buildState(
        { servers, volumes: films },
        {
          change: all(
            onServer('gluster3', ({ gluster }) => {
              const value = seenValue(gluster);
              return {
                gluster: seen({
                  ...value,
                  volumes: value.volumes.map((volume) => ({ ...volume, checksum: 7 })),
                }),
              };
            }),
            ...['gluster1', 'gluster2'].flatMap((other) => [
              sees(other, 'gluster3', rejected),
              sees('gluster3', other, rejected),
            ]),
            bricks('gluster3', { isUp: false }),
          ),
        },
      ),
    [
      'volume-diverged films',
      'brick-down gluster3:/bricks/b1/films <- volume-diverged films',
      'peer-disconnected gluster1 <- volume-diverged films',
      'peer-disconnected gluster2 <- volume-diverged films',
      'peer-disconnected gluster3 <- volume-diverged films',
    ],
  ],
  [
    'a glusterd that has its identity and no volume any more',
    () => later(buildState({ servers, volumes: { ...films, ...big } }, { change: emptied })),
    [
      'volume-diverged big',
      'brick-down gluster3:/bricks/b1/films <- volume-diverged big',
      'brick-down gluster3:/bricks/b2/big <- volume-diverged big',
      'subvolume-down big/2 <- volume-diverged big',
      'volume-diverged films <- volume-diverged big',
    ],
  ],
  [
    'a glusterd that has its identity and nothing else',
    () => {
      const alone = onServer('gluster3', ({ gluster }) => ({
        gluster: seen({ ...seenValue(gluster), peers: [] }),
      }));
      const change = all(
        emptied,
        alone,
        ...['gluster1', 'gluster2'].map((one) => sees(one, 'gluster3', rejected)),
      );
      return later(buildState({ servers, volumes: { ...films, ...big } }, { change }));
    },
    [
      'peer-identity-changed gluster3',
      'brick-down gluster3:/bricks/b1/films <- peer-identity-changed gluster3',
      'brick-down gluster3:/bricks/b2/big <- peer-identity-changed gluster3',
      'peer-disconnected gluster3 <- peer-identity-changed gluster3',
      'subvolume-down big/2 <- peer-identity-changed gluster3',
    ],
  ],
  [
    'two servers that never accepted each other',
    () =>
      buildState(
        { servers, volumes: films },
        { change: all(sees('gluster1', 'gluster3', half), sees('gluster3', 'gluster1', half)) },
      ),
    ['peer-disconnected gluster1', 'peer-disconnected gluster3 <- peer-disconnected gluster1'],
  ],
  [
    'a rule that drops what comes to glusterd',
    () =>
      buildState(
        { servers, volumes: films },
        {
          rest: {
            views: meshViews(Object.keys(servers), (from, to) =>
              from !== to && to === 'gluster2' ? unreachable() : {},
            ),
          },
          change: all(
            sees('gluster1', 'gluster2', 'Peer in Cluster', false),
            onServer('gluster2', () => ({
              firewall: seen({
                problem: null,
                blocks: [
                  {
                    ...{ way: 'in' as const, ports: [24007], peers: ['10.0.0.1'], isCertain: true },
                    ...{ rule: 'tcp dport 24007 drop', chain: 'input', table: 'inet filter' },
                  },
                ],
              }),
            })),
          ),
        },
      ),
    [
      'path-blocked gluster2 <- firewall-drops gluster2',
      'peer-disconnected gluster2 <- firewall-drops gluster2',
      'firewall-drops gluster2',
    ],
  ],
])('%s', (_, make, expected) => {
  expect(traced(make())).toEqual(expected);
});
