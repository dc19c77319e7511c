// One case for each trouble that the mesh tells from others: what all views say, and every finding that follows from it.
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { buildState, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { type ChangeReading, meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import { clusterWith, found, named, seen, withChange } from './finding-cases.ts';

const names = ['gluster1', 'gluster2', 'gluster3'];
/** The port of the only brick of each server. */
const brickPort = 50_000;

/** The findings when servers say so of each other, and `silent` ones say nothing. */
function foundWith(change: ChangeReading, silentMs: StateSpec['silentMs'] = {}): [string, string, string][] {
  const views = meshViews(names, change);
  for (const [server, ageMs] of Object.entries(silentMs)) {
    const view = views.get(server as ServerName)!;
    views.set(view.server, { ...view, heardAt: view.heardAt - ageMs });
  }
  // With readable rules, the sentences also say whether one is the cause (firewall-cases.ts).
  const firewall = seen({ blocks: [], problem: 'nft is not installed' });
  const unread = (report: Report) => ({ ...report, sections: { ...report.sections, firewall } });
  return found(buildState(clusterWith(), { silentMs, change: unread, rest: { views } }));
}

const closed = { open: [], closed: [{ port: brickPort, result: 'timeout' as const }] };
const open = { open: [brickPort] };

const offline = (server: string): [string, string, string] => {
  const brick = `${server}:/bricks/b1/vol1-1`;
  return ['brick-down', brick, `the brick ${brick} of vol1 is down: ${server} is offline`];
};

export const meshCases: [string, () => [string, string, string][], [string, string, string][]][] = [
  [
    'a server that no server hears and no server reaches',
    () => foundWith((_, to) => (to === 'gluster2' ? unreachable() : {}), { gluster2: 20_000 }),
    [
      [
        'server-dead',
        'gluster2',
        'gluster2 is down or disconnected: no data since 2026-11-21 09:59:40Z, and none of 2 other servers can reach it',
      ],
      offline('gluster2'),
    ],
  ],
  [
    'a server that is off the bus and serves',
    () => foundWith(() => ({}), { gluster2: 11_000 }),
    [
      [
        'server-off-bus',
        'gluster2',
        'the agent on gluster2 is offline: no data since 2026-11-21 09:59:49Z, but glusterd there responds to gluster1 and gluster3',
      ],
    ],
  ],
  [
    'a server that is off the bus and whose glusterd is gone',
    () => foundWith((_, to) => (to === 'gluster2' ? { result: 'refused' } : {}), { gluster2: 20_000 }),
    [
      [
        'server-off-bus',
        'gluster2',
        'the agent on gluster2 is offline: no data since 2026-11-21 09:59:40Z, but gluster1 and gluster3 can reach the server, on which glusterd is down',
      ],
    ],
  ],
  [
    'two servers that fell silent together',
    () =>
      foundWith((_, to) => (to === 'gluster1' ? {} : unreachable()), { gluster2: 20_000, gluster3: 21_000 }),
    [
      [
        'network-split',
        'gluster2',
        'gluster2 and gluster3 are down or disconnected: no data since 2026-11-21 09:59:39Z, and the only other online server cannot reach them',
      ],
      offline('gluster2'),
      offline('gluster3'),
      [
        'subvolume-down',
        'vol1/1',
        'subvolume 1 of vol1 is offline: gluster2:/bricks/b1/vol1-1 and gluster3:/bricks/b1/vol1-1 are down, but 2 of its 3 bricks must be up',
      ],
    ],
  ],
  [
    'a server that is cut off from the storage network and not from the bus',
    () =>
      foundWith((from, to) =>
        from === to || (from !== 'gluster2' && to !== 'gluster2') ? {} : unreachable(),
      ),
    [
      [
        'network-split',
        'gluster2',
        'gluster2 is cut off from the storage network: it is online, but does not reach gluster1 and gluster3',
      ],
    ],
  ],
  [
    'a way that is blocked in one direction',
    () => foundWith((from, to) => (from === 'gluster2' && to === 'gluster1' ? unreachable(1) : {})),
    [
      [
        'path-blocked',
        'gluster1',
        'gluster2 cannot reach gluster1:24007, but 1 other server can: a firewall on gluster1, on gluster2 or between them drops the traffic',
      ],
    ],
  ],
  [
    'a way that is blocked in both directions',
    () => foundWith((from, to) => ([from, to].sort().join() === 'gluster1,gluster2' ? unreachable(1) : {})),
    [
      [
        'path-blocked',
        'gluster2',
        'gluster1 and gluster2 cannot reach each other on port 24007, but others reach both: a firewall on one of them or between them drops the traffic',
      ],
    ],
  ],
  [
    'a server that lets no server in',
    () => foundWith((from, to) => (from !== to && to === 'gluster1' ? unreachable() : {})),
    [
      [
        'path-blocked',
        'gluster1',
        'gluster1 is online, but no other server can reach its port 24007 (tried by gluster2 and gluster3): a firewall on gluster1 drops incoming traffic',
      ],
    ],
  ],
  [
    'a server that cannot reach itself',
    () => foundWith((from, to) => (from === 'gluster1' && to === 'gluster1' ? unreachable() : {})),
    [
      [
        'own-address-blocked',
        'gluster1',
        'gluster1 cannot reach its own address 10.0.0.1:24007: a firewall on gluster1 drops traffic on the loopback interface (lo)',
      ],
    ],
  ],
  [
    'a brick port that is closed to one server',
    () => foundWith((from, to) => (to !== 'gluster1' ? {} : from === 'gluster2' ? closed : open)),
    [
      [
        'brick-port-blocked',
        'gluster1',
        'gluster2 cannot reach the brick port 50000 of gluster1, but gluster3 can: a firewall on gluster1, or between the servers, blocks it for some of them',
      ],
    ],
  ],
  [
    'a brick port that is closed to all others',
    () => foundWith((from, to) => (to !== 'gluster1' ? {} : from === 'gluster1' ? {} : closed)),
    [
      [
        'brick-port-blocked',
        'gluster1',
        'gluster2 and gluster3 cannot reach the brick port 50000 of gluster1, and no other server can: a firewall on gluster1 drops incoming traffic to its bricks',
      ],
    ],
  ],
  [
    'a name that one server cannot look up',
    () =>
      foundWith((from, to) =>
        from === 'gluster2' && to === 'gluster1'
          ? { ...unreachable(), result: 'no-name', address: null }
          : {},
      ),
    [
      [
        'name-unresolved',
        'gluster1',
        'gluster2 cannot resolve gluster1, the name by which GlusterFS reaches gluster1',
      ],
    ],
  ],
  [
    'a server with another address',
    () =>
      found({
        ...withChange('gluster2', () => ({ addresses: seen(['10.0.0.9']) })),
        views: meshViews(names, (_, to) => (to === 'gluster2' ? unreachable() : {})),
      }),
    [
      [
        'address-changed',
        'gluster2',
        'gluster2 now has 10.0.0.9, but its peers and bricks use 10.0.0.2 (gluster2)',
      ],
    ],
  ],
  [
    'a name that leads one server to another machine',
    () => foundWith((from, to) => (from === 'gluster2' && to === 'gluster1' ? { address: '10.0.0.3' } : {})),
    [
      [
        'name-disagrees',
        'gluster1',
        'on gluster2, the name gluster1 resolves to 10.0.0.3 (gluster3) instead of 10.0.0.1',
      ],
    ],
  ],
  [
    'a name that reports and probes both show to be wrong',
    () => {
      const state = withChange('gluster2', named('gluster1', { addresses: ['10.9.9.9'] }));
      const change: ChangeReading = (from, to) =>
        from === 'gluster2' && to === 'gluster1' ? { address: '10.9.9.9' } : {};
      return found({ ...state, views: meshViews(names, change) });
    },
    [
      [
        'name-disagrees',
        'gluster1',
        'on gluster2, the name gluster1 resolves to 10.9.9.9 instead of 10.0.0.1',
      ],
    ],
  ],
];

/** What looks like trouble, and is none or not known yet. */
export const noTrouble: [string, () => [string, string, string][]][] = [
  ['every server reaches every other', () => foundWith(() => ({}))],
  ['no server has said anything yet', () => foundWith(() => null)],
  [
    'a suspicion',
    () => foundWith((_, to) => (to === 'gluster1' ? { reach: 'suspect', result: 'timeout' } : {})),
  ],
  [
    'a server that is known by IPv6 on another one',
    () => foundWith((from) => (from === 'gluster2' ? { address: 'fd00::1' } : {})),
  ],
  [
    'a server that has its own name on the loopback',
    () => foundWith((from, to) => (from === to ? { address: '127.0.1.1' } : {})),
  ],
  [
    'a brick port that all find closed: the brick has just moved',
    () =>
      foundWith((_, to) =>
        to === 'gluster1' ? { closed: [{ port: brickPort, result: 'refused' as const }] } : {},
      ),
  ],
  ['an agent that pauses for a few seconds', () => foundWith(() => ({}), { gluster2: 9_000 })],
  [
    'a port that is closed and no brick’s any more',
    () =>
      foundWith((from, to) =>
        to === 'gluster1' && from === 'gluster2'
          ? { closed: [{ port: 49_999, result: 'timeout' as const }] }
          : {},
      ),
  ],
];
