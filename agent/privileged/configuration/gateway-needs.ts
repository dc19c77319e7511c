// Lists the traffic that firewalls must let pass on a gateway for NFS or S3. PURE.
import type { BundleContent } from '../../../shared/model/configuration/bundle.ts';
import { floatingHost, nfsPort } from '../../../shared/model/declared/declared-nfs.ts';
import { type GatewayNeed, mostCheckedPeers } from '../../../shared/model/report/firewall.ts';

export function gatewayNeeds({ nfs, s3 }: Pick<BundleContent, 'nfs' | 's3'>): GatewayNeed[] {
  const needs: GatewayNeed[] = [];
  if (nfs !== undefined) {
    const { exports, floating } = nfs;
    const own = floating && floatingHost(floating.address);
    needs.push({ service: 'nfs', port: nfsPort, own, peers: clientsOf(exports) });
    if (floating !== null)
      needs.push({ service: 'vrrp', port: null, own: floating.own, peers: floating.peers });
  }
  if (s3 !== undefined) {
    // Another name may stand for any address of the gateway.
    const own = s3.host === s3.address ? s3.address : null;
    needs.push({ service: 's3', port: s3.port, own, peers: clientsOf(s3.shares) });
  }
  return needs;
}

function clientsOf(shares: readonly { readonly allow: readonly string[] }[]): string[] {
  return [...new Set(shares.flatMap(({ allow }) => allow))].slice(0, mostCheckedPeers);
}
