// States in which GlusterFS does not use the names of the agents. Server N has 10.0.0.N and 192.168.7.N, and its own name on 127.0.1.1.

import type { State } from '../../../coordinator/core/cluster/state.ts';
import type { HostName } from '../../../shared/model/names.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { type ChangeReading, meshViews } from '../reports/mesh-views.ts';
import { seenAt } from '../reports/seen-at.ts';
import { alikeServers, buildState, type ClusterSpec, morning, seenValue } from './cluster-builder.ts';

/** The prefixes of a server's host in GlusterFS and of its address. */
export const networkLayouts = {
  'own names': { host: 'gluster', address: '10.0.0.' },
  'bare addresses': { host: '10.0.0.', address: '10.0.0.' },
  'storage names': { host: 'san', address: '192.168.7.' },
  'storage addresses': { host: '192.168.7.', address: '192.168.7.' },
  'IPv6 addresses': { host: 'fd00::', address: 'fd00::' },
};
export type NetworkLayout = keyof typeof networkLayouts;

export interface NetworkSpec {
  readonly count?: number;
  readonly volume?: Partial<ClusterSpec['volumes'][string]>;
  readonly reading?: ChangeReading;
  readonly change?: (report: Report) => Report;
}

const seen = seenAt(morning);

/** A pool with the volume `films`, which has a brick on each server. */
export function stateInLayout(
  layout: NetworkLayout,
  { count = 3, volume, reading, change = (report) => report }: NetworkSpec = {},
): State {
  const servers = alikeServers(count, { b1: {}, b2: {} });
  const names = Object.keys(servers);
  const hostOf = (name: string) => name.replace('gluster', networkLayouts[layout].host) as HostName;
  const addressOf = (name: string) => name.replace('gluster', networkLayouts[layout].address);
  const rename = (report: Report): Report => {
    const { server, sections } = report;
    const gluster = seenValue(sections.gluster);
    const peers = gluster.peers.map((peer) => ({ ...peer, hostNames: peer.hostNames.map(hostOf) }));
    const volumes = gluster.volumes.map((each) => ({
      ...each,
      bricks: each.bricks.map((brick) => ({ ...brick, host: hostOf(brick.host) })),
    }));
    const answers = names
      .filter((name) => hostOf(name) !== server)
      .map((name) => ({
        name: hostOf(name),
        addresses: [addressOf(name)],
        error: null,
        isLocal: name === server,
        isLoopback: false,
      }));
    const own = { name: server, addresses: ['127.0.1.1'], error: null, isLocal: true, isLoopback: true };
    const addresses = [...new Set([server.replace('gluster', '10.0.0.'), addressOf(server)])];
    return change({
      ...report,
      sections: {
        ...sections,
        gluster: seen({ ...gluster, peers, volumes }),
        names: seen([own, ...answers]),
        addresses: seen(addresses),
        ports: seen(
          seenValue(sections.ports).map((port) => ({ ...port, protocol: 'tcp6' as const, address: '::' })),
        ),
      },
    });
  };
  const views = meshViews(names, (from, to) => ({
    ...(hostOf(to) !== to && { host: hostOf(to) }),
    address: hostOf(to) === from ? '127.0.1.1' : addressOf(to),
    ...reading?.(from, to),
  }));
  const bricks = names.map((name) => `${name}:b1/films`);
  const volumes = { films: { kind: 'replicate' as const, members: count, bricks, ...volume } };
  return buildState({ servers, volumes }, { change: rename, rest: { views } });
}
