// The etcd of this host. It has its own ports and data directory, so the service of Debian's package can run beside it.

import { lookup } from 'node:dns/promises';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hostInUrl } from '../../shared/lib/ip-address.ts';
import { writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import type { CoordinatorConfig } from '../config.ts';
import { type CoordinatorPlace, groupDirectory } from '../store/group.ts';
import { connectEtcd, type EtcdAccess } from './etcd-client.ts';
import { flagsOf, readEtcdVersion, writeUpgradeCheck } from './etcd-version.ts';
import { runGroupProgram } from './group-programs.ts';
import { type MemberCredentials, type MutualTls, tlsFilesIn } from './own-member.ts';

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

export async function runEtcd(config: CoordinatorConfig, member: MemberCredentials): Promise<void> {
  const { identity, self, others } = member;
  const { ca, cert, key } = tlsFilesIn(config.state_directory);
  // etcd listens on no name, and takes 0.0.0.0 for both families.
  const { address } = await lookup(config.nats.host);
  const tls = { 'trusted-ca-file': ca, 'cert-file': cert, 'key-file': key, 'client-cert-auth': true };
  const data = join(groupDirectory(config.state_directory), 'etcd');
  await recordRunningVersion(data, etcdAccess(config, member.tls));
  const options = {
    name: self.name,
    'data-dir': data,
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
  const check = await writeUpgradeCheck(groupDirectory(config.state_directory));
  await runGroupProgram(config.state_directory, 'etcd', [...check, config.group.etcd_binary, ...args]);
}

/** Migrates group/ of Mortar 0.3.0, which has no record of the version. The etcd that it has started still runs. */
async function recordRunningVersion(data: string, access: EtcdAccess): Promise<void> {
  if (!existsSync(data) || existsSync(`${data}.version`)) return;
  const status = await connectEtcd(access)<{ version: string }>('maintenance/status', {}).catch(() => null);
  if (status !== null)
    await writeFileDurably(systemFilesystem, `${data}.version`, status.version, { mode: 0o600 });
}
