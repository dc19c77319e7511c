// What each finding about a list that is as long as it may be follows from.
import { serverFindings } from '../../../../coordinator/core/health/findings/server-findings.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { mostBricks } from '../../../../shared/model/report/brick.ts';
import type { ListeningPort } from '../../../../shared/model/report/network.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { later } from './cause-states.ts';
import { clusterWith, type findingCases, found, seen, withChange } from './finding-cases.ts';

const listening = (count: number): ListeningPort[] =>
  Array.from({ length: count }, (_, index) => {
    return { protocol: 'tcp', address: '10.0.0.1', port: 30_000 + index, pid: null, process: null };
  });

/** Only what is about limits, of a server that listens on so many ports. */
const foundWith = (count: number) =>
  found(withChange('gluster2', () => ({ ports: seen(listening(count)) }))).filter(
    ([code]) => code === 'partly-seen',
  );

/** Everything, a minute later, of a server with so many bricks whose agent tells of those that fit. */
function foundWithBricks(count: number): [string, string, string][] {
  const bricks = Array.from({ length: count }, (_, at) => `gluster1:b1/v${String(at).padStart(4, '0')}`);
  const cluster: ClusterSpec = {
    servers: alikeServers(1, { b1: { freePercent: 50 } }),
    volumes: { big: { kind: 'distribute', bricks } },
  };
  const change = onServer('gluster1', (sections) => ({
    bricks: seen(seenValue(sections.bricks).slice(0, mostBricks)),
  }));
  return found(later(buildState(cluster, { change })));
}

export const limitCases: typeof findingCases = [
  [
    'a server that listens on as many ports as a report holds',
    () => foundWith(2000),
    [
      [
        'partly-seen',
        'gluster2/ports',
        'gluster2 reports 2000 entries in its ports, the maximum: any others are not monitored',
      ],
    ],
  ],
  ['nothing of a server with one port less', () => foundWith(1999), []],
  [
    'a server with more bricks than a report holds, each of which is neither up nor down',
    () => foundWithBricks(mostBricks + 2),
    [
      [
        'partly-seen',
        'gluster1/bricks',
        'gluster1 has 1002 bricks, but can report only 1000: there is no data about /bricks/b1/v1000 and /bricks/b1/v1001',
      ],
    ],
  ],
  ['nothing of a server with as many bricks as a report holds', () => foundWithBricks(mostBricks), []],
  [
    'a pool of more servers than the agents can watch',
    () => {
      const state = buildState(clusterWith());
      const [first] = state.servers.values();
      if (first === undefined) throw new Error('no server');
      const others = Array.from({ length: 1998 }, (_, index) => {
        const name = `other${index}` as ServerName;
        return [name, { ...first, name, report: { ...first.report, server: name } }] as const;
      });
      const large = { ...state, servers: new Map([...state.servers, ...others]) };
      return serverFindings(large, viewCluster(large, morning)).map(({ code, subject, sentence }) => [
        code,
        subject,
        sentence,
      ]);
    },
    [['partly-seen', 'servers', '2001 servers are known, and agents monitor at most 2000 of them']],
  ],
];
