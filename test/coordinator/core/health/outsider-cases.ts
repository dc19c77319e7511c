// A server that was dead when it was taken out of its pool, and is back; pools that only look like it; a copied machine; and members
// without an agent.
import type { PeerUuid, ServerName } from '../../../../shared/model/names.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  buildState,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { found, seen } from './finding-cases.ts';

type Peers = 'alone' | 'without gluster3' | 'cut off';

/** What the glusterd of `server` says of its peers otherwise than the rest. */
function pool(change: Readonly<Record<string, Peers>>): ReturnType<typeof buildState> {
  const changeOne = (server: string, how: Peers) =>
    onServer(server, ({ gluster }) => {
      const value = seenValue(gluster);
      const peers = {
        alone: () => [],
        'without gluster3': () => value.peers.filter(({ hostNames }) => hostNames[0] !== 'gluster3'),
        'cut off': () => value.peers.map((peer) => ({ ...peer, isConnected: false })),
      }[how]();
      return { gluster: { ...gluster, kind: 'seen', seenAt: 0, value: { ...value, peers } } };
    });
  const changes = Object.entries(change).map(([server, how]) => changeOne(server, how));
  return buildState(
    { servers: alikeServers(3, { b1: {} }), volumes: {} },
    { change: (report: Report) => changes.reduce((changed, each) => each(changed), report) },
  );
}

/** `state` as if that server had never had an agent. */
function without(state: ReturnType<typeof buildState>, server: string): ReturnType<typeof buildState> {
  const rest = <T>(all: ReadonlyMap<ServerName, T>) => new Map([...all].filter(([name]) => name !== server));
  return { ...state, servers: rest(state.servers), views: rest(state.views) };
}

const another = '99999999-0000-4000-8000-000000000003' as PeerUuid;
/** gluster3 with another identity and no peers, which the others have under `name`. */
function installedAgain(name: string): ReturnType<typeof buildState> {
  const state = pool({ gluster3: 'alone' });
  const change = ({ server, sections }: Report): Partial<Report['sections']> => {
    const value = seenValue(sections.gluster);
    if (server === 'gluster3') return { gluster: seen({ ...value, uuid: another }) };
    const peers = value.peers.map((peer) =>
      peer.hostNames[0] === 'gluster3' ? { ...peer, hostNames: [name] } : peer,
    );
    const names = seenValue(sections.names).map((each) =>
      each.name === 'gluster3' ? { ...each, name } : each,
    );
    return { gluster: seen({ ...value, peers }), names: seen(names) };
  };
  const servers = [...state.servers].map(([key, server]) => {
    const { report } = server;
    return [
      key,
      { ...server, report: { ...report, sections: { ...report.sections, ...change(report) } } },
    ] as const;
  });
  return { ...state, servers: new Map(servers) };
}

const gone = { gluster1: 'without gluster3', gluster2: 'without gluster3' } as const;

export const outsiderCases: [string, () => [string, string, string][], [string, string, string][]][] = [
  [
    'a copied machine that speaks in turn with the first',
    () => {
      const returnedRuns = new Map([['gluster2' as ServerName, { count: 4, at: morning }]]);
      return found({ ...pool({}), returnedRuns });
    },
    [['cloned-agent', 'gluster2', 'two agents report as gluster2: one machine is a clone of the other']],
  ],
  [
    'a server that its pool does not know any more',
    () => found(pool({ ...gone, gluster3: 'cut off' })),
    [['peer-outside', 'gluster3', 'gluster3 is not in the pool: no online server lists it as a peer']],
  ],
  [
    'a server that is cut off, and that another still has as a peer,',
    () => found(pool({ gluster1: 'without gluster3', gluster3: 'cut off' })),
    [
      ['peer-disconnected', 'gluster1', 'gluster3 sees gluster1 as disconnected'],
      ['peer-disconnected', 'gluster2', 'gluster3 sees gluster2 as disconnected'],
    ],
  ],
  ...(['gluster3', 'gluster3.example.org', '10.0.0.3'] as const).map(
    (name): (typeof outsiderCases)[number] => [
      `a server that was installed again, and that its peers call ${name},`,
      () => found(installedAgain(name)),
      [
        [
          'peer-identity-changed',
          'gluster3',
          `the bricks on gluster3 do not start: its glusterd has the new UUID ${another}, but its peers expect 00000000-0000-4000-8000-000000000003`,
        ],
      ],
    ],
  ),
  [
    'a member of the pool without an agent',
    () => found(without(pool({}), 'gluster3')),
    [
      [
        'peer-without-agent',
        'gluster3',
        'gluster3 is a member of the pool, but no agent reports from it: the state of its bricks is unknown',
      ],
    ],
  ],
  [
    'a member without an agent that its peers do not reach',
    () => found(without(pool({ gluster1: 'cut off', gluster2: 'cut off' }), 'gluster3')),
    [
      ['peer-disconnected', 'gluster1', 'gluster2 sees gluster1 as disconnected'],
      ['peer-disconnected', 'gluster3', 'gluster1 and gluster2 see gluster3 as disconnected'],
      ['peer-disconnected', 'gluster2', 'gluster1 sees gluster2 as disconnected'],
    ],
  ],
  [
    'a server that has lost its peers',
    () => found(pool({ gluster3: 'alone' })),
    [
      [
        'peer-identity-changed',
        'gluster3',
        'glusterd on gluster3 has lost its peers, although gluster1 still lists it as one',
      ],
    ],
  ],
  ['no server that left its pool and knows it', () => found(pool({ ...gone, gluster3: 'alone' })), []],
];
