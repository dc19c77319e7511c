// The etcd of this host. It has its own ports and data directory, so the service of Debian's package can run beside it.
import { lookup } from 'node:dns/promises';
import { join } from 'node:path';
import { hostInUrl } from '../../shared/lib/ip-address.ts';
import type { CoordinatorConfig } from '../config.ts';
import { type CoordinatorPlace, groupDirectory, type MemberFile } from '../store/group.ts';
import type { EtcdAccess } from './etcd-client.ts';
import { flagsOf, readEtcdVersion } from './etcd-version.ts';
import { runGroupProgram } from './group-programs.ts';
import { type MutualTls, tlsFilesIn } from './own-member.ts';

const tuning = {
  // A member that returns from a partition does not cause an election.
  'pre-vote': true,
  // Every five minutes, for old revisions of the other keys. The leader compacts after each deletion of entries.
  'auto-compaction-mode': 'revision',
  'auto-compaction-retention': 100,
  // etcd keeps so many writes in memory, and 5,000 more for slow members. lease-worker.ts limits their mean size. The default is 100,000.
  'snapshot-count': 1_000,
  'max-wals': 2,
};
const logging = { logger: 'zap', 'log-outputs': 'stderr', 'log-level': 'warn' };

export function etcdPeerUrl({ host, etcdPort }: Pick<CoordinatorPlace, 'host' | 'etcdPort'>): string {
  return `https://${hostInUrl(host)}:${etcdPort}`;
}

function clientUrl({ group }: CoordinatorConfig): string {
  return `https://127.0.0.1:${group.etcd_client_port}`;
}

export function etcdAccess(config: CoordinatorConfig, tls: MutualTls): EtcdAccess {
  return { url: clientUrl(config), ...tls };
}

export async function runEtcd(
  config: CoordinatorConfig,
  { identity, self, others }: MemberFile,
): Promise<void> {
  const { ca, cert, key } = tlsFilesIn(config.state_directory);
  // etcd listens on no name, and takes 0.0.0.0 for both families.
  const { address } = await lookup(config.nats.host);
  const tls = { 'trusted-ca-file': ca, 'cert-file': cert, 'key-file': key, 'client-cert-auth': true };
  const options = {
    name: self.name,
    'data-dir': join(groupDirectory(config.state_directory), 'etcd'),
    'listen-client-urls': clientUrl(config),
    'advertise-client-urls': clientUrl(config),
    'listen-peer-urls': etcdPeerUrl({ ...self, host: address }),
    // These four only count at the first start.
    'initial-advertise-peer-urls': etcdPeerUrl(self),
    'initial-cluster': [...others, self].map((each) => `${each.name}=${etcdPeerUrl(each)}`).join(','),
    'initial-cluster-state': others.length === 0 ? 'new' : 'existing',
    'initial-cluster-token': identity,
    ...tls,
    ...Object.fromEntries(Object.entries(tls).map(([name, value]) => [`peer-${name}`, value])),
    ...tuning,
    // A missing etcd must not keep the coordinator from answering reads.
    ...flagsOf(await readEtcdVersion(config.group.etcd_binary).catch(() => null)),
    ...logging,
  };
  const args = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
  await runGroupProgram(config.state_directory, 'etcd', [config.group.etcd_binary, ...args]);
}
