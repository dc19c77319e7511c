// Cases of collect-findings.test.ts about the firewalls of gateways and their floating address.
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { GatewayBlock } from '../../../../shared/model/report/firewall.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { buildState } from '../../../support/clusters/cluster-builder.ts';
import { meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import { configured } from './configuration-cases.ts';
import { clusterWith, found, seen, withChange } from './finding-cases.ts';

const address = '10.0.0.100';
const nfs = { gateways: ['gluster1', 'gluster2'] as ServerName[], address: `${address}/24` };
const photos = {
  name: 'photos',
  volume: 'vol1',
  size: 1024 ** 3,
  allow: ['10.0.5.7'],
  nfs: true,
} as Share;
const block: GatewayBlock = {
  ...{ table: 'inet own', chain: 'input', rule: 'drop', isCertain: true },
  ...{ service: 'nfs', way: 'in', ports: [2049], peers: ['10.0.5.0/24'] },
};
const drops = 'the rule "drop" in chain input of table inet own drops it';

/** `lost` is what has stopped of gluster1. */
function heldBy(holders: readonly string[], lost?: 'agent' | 'machine'): [string, string, string][] {
  const change = (report: Report): Report => {
    const addresses = seen([
      `10.0.0.${report.server.at(-1)}`,
      ...(holders.includes(report.server) ? [address] : []),
    ]);
    return { ...report, sections: { ...report.sections, addresses } };
  };
  const declaration = configured({}).declaration!;
  const views = meshViews(['gluster1', 'gluster2', 'gluster3'], (_, to) =>
    lost === 'machine' && to === 'gluster1' ? unreachable() : {},
  );
  if (lost) views.delete('gluster1' as ServerName);
  const rest: Partial<State> = {
    declaration: { ...declaration, cluster: { ...declaration.cluster, nfs } },
    shares: [photos],
    views,
  };
  const state = buildState(clusterWith(), { change, rest, silentMs: lost ? { gluster1: 20_000 } : {} });
  return found(state).filter(([, subject]) => subject === address);
}

const missing: [string, string, string] = [
  'nfs-address-missing',
  address,
  `no gateway (gluster1 and gluster2) has the floating NFS address ${address}`,
];

export const gatewayCases: [string, () => [string, string, string][], [string, string, string][]][] = [
  ['one gateway with the floating address', () => heldBy(['gluster2']), []],
  ['no gateway with the floating address', () => heldBy([]), [missing]],
  ['the floating address on a server that is no gateway', () => heldBy(['gluster3']), [missing]],
  ['a gateway without its agent, which may have the floating address', () => heldBy([], 'agent'), []],
  ['a dead gateway whose address is not taken over', () => heldBy(['gluster1'], 'machine'), [missing]],
  ['a dead gateway whose address is taken over', () => heldBy(nfs.gateways, 'machine'), []],
  [
    'two gateways with the floating address',
    () => heldBy(nfs.gateways),
    [
      [
        'nfs-address-duplicate',
        address,
        `gluster1 and gluster2 have the floating NFS address ${address} at the same time`,
      ],
    ],
  ],
  [
    'rules that drop NFS and VRRP, and may drop S3',
    () => {
      const gatewayBlocks: GatewayBlock[] = [
        block,
        { ...block, service: 'vrrp', way: 'out', ports: [], peers: ['10.0.0.2'] },
        { ...block, service: 's3', isCertain: false },
      ];
      return found(
        withChange('gluster1', () => ({ firewall: seen({ blocks: [], gatewayBlocks, problem: null }) })),
      );
    },
    [
      [
        'gateway-blocked',
        'gluster1/nfs',
        `a firewall on gluster1 blocks NFS (TCP port 2049) from 10.0.5.0/24: ${drops}`,
      ],
      [
        'gateway-blocked',
        'gluster1/vrrp',
        `a firewall on gluster1 blocks VRRP (IP protocol 112) to 10.0.0.2: ${drops}`,
      ],
    ],
  ],
];
