// Cases of collect-findings.test.ts about pools on IPv6.
import type { HostName } from '../../../../shared/model/names.ts';
import type { ListeningPort } from '../../../../shared/model/report/network.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { buildState, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { clusterWith, found, seen, withChange } from './finding-cases.ts';

type Found = [string, string, string][];

/** gluster1 has the addresses `own`, and resolves gluster2 to `ofPeer`. */
function listening(protocol: ListeningPort['protocol'], own: string[], ofPeer: string[]): Found {
  const state = withChange('gluster1', ({ names, ports }) => ({
    addresses: seen(own),
    names: seen(
      seenValue(names).map((each) => (each.name === 'gluster2' ? { ...each, addresses: ofPeer } : each)),
    ),
    ports: seen([
      ...seenValue(ports).filter(({ port }) => port !== 24_007),
      { protocol, address: '', port: 24_007, pid: 1, process: 'glusterd' },
    ]),
  }));
  return found(state).filter(([code]) => code === 'glusterd-without-ipv6');
}

/** All bricks are named by addresses, and that of gluster1 is down. */
function byAddresses(version: string): Found {
  const change = (report: Report): Report => {
    const gluster = seenValue(report.sections.gluster);
    const volumes = gluster.volumes.map((volume) => ({
      ...volume,
      options: { ...volume.options, 'transport.address-family': 'inet6' },
      bricks: volume.bricks.map((brick, at) => ({ ...brick, host: `fd00::${at + 1}` as HostName })),
    }));
    const bricks = seenValue(report.sections.bricks).map((brick) => ({
      ...brick,
      isUp: report.server !== 'gluster1',
    }));
    return {
      ...report,
      sections: { ...report.sections, gluster: seen({ ...gluster, version, volumes }), bricks: seen(bricks) },
    };
  };
  return found(buildState(clusterWith(), { change })).filter(([code]) => code === 'bricks-need-names');
}

const both = ['10.0.0.1', 'fd00::1'];
const without = (host: string): Found => [
  [
    'glusterd-without-ipv6',
    'gluster1',
    `glusterd on gluster1 uses only IPv4, but ${host} is reached only by IPv6`,
  ],
];

export const ipv6Cases: [string, () => Found, Found][] = [
  ['glusterd on IPv6', () => listening('tcp6', ['fd00::1'], ['fd00::2']), []],
  [
    'glusterd on IPv4 among hosts with both families',
    () => listening('tcp', both, ['10.0.0.2', 'fd00::2']),
    [],
  ],
  ['glusterd on IPv4 on a host without it', () => listening('tcp', ['fd00::1'], []), without('gluster1')],
  ['glusterd on IPv4 with a peer without it', () => listening('tcp', both, ['fd00::2']), without('gluster2')],
  ['bricks named by IPv6 addresses on GlusterFS 10', () => byAddresses('10.3'), []],
  [
    'bricks named by IPv6 addresses on GlusterFS 11',
    () => byAddresses('11.1'),
    [
      [
        'bricks-need-names',
        'vol1',
        'GlusterFS 11 cannot start the bricks of vol1 that are named by IPv6 addresses: fd00::1:/bricks/b1/vol1-1',
      ],
    ],
  ],
];
