// Debian's etcd on the loopback, with mutual TLS for its clients.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { connectEtcd } from '../../../coordinator/standby/etcd-client.ts';
import { keyRange } from '../../../coordinator/standby/etcd-keys.ts';
import { ownCertificate } from '../../../coordinator/trust/certificate.ts';
import { findProgram } from '../../../packaging/find-program.ts';
import { freePort } from '../bus/nats-server-process.ts';

/** That of this machine, or of another release of Debian: bullseye has 3.3.25, like Ubuntu 22.04, and trixie 3.5. */
export function findEtcd(release?: 'bullseye' | 'trixie'): Promise<string> {
  const program = { packageName: 'etcd-server', path: '/usr/bin/etcd' };
  if (release === undefined) return findProgram(program);
  const cache = join(import.meta.dirname, `../../../.cache/debian-${release}`);
  return findProgram({ ...program, release }, { search: [], cache });
}

/** Starts a cluster of `count` members, and resolves when it accepts writes. */
export async function startEtcd(count: number) {
  const binary = await findEtcd();
  const directory = await mkdtemp(join(tmpdir(), 'mortar-etcd-'));
  const {
    certificatePem: cert,
    keyPem: key,
    certificatePath,
    keyPath,
  } = await ownCertificate(directory, ['127.0.0.1']);
  const places = await Array.fromAsync({ length: count }, async (_, index) => ({
    name: `member${index}`,
    url: `https://127.0.0.1:${await freePort()}`,
    peerUrl: `http://127.0.0.1:${await freePort()}`,
  }));
  const members = places.map(({ name, url, peerUrl }) => {
    const args = [
      ...[`--name=${name}`, `--data-dir=${join(directory, name)}`],
      ...[`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`],
      ...[`--listen-peer-urls=${peerUrl}`, `--initial-advertise-peer-urls=${peerUrl}`],
      `--initial-cluster=${places.map((each) => `${each.name}=${each.peerUrl}`)}`,
      ...[`--cert-file=${certificatePath}`, `--key-file=${keyPath}`],
      ...['--client-cert-auth', `--trusted-ca-file=${certificatePath}`],
    ];
    const child = spawn(binary, args, { stdio: 'ignore' });
    return { child, ended: once(child, 'exit'), access: { url, ca: cert, cert, key } };
  });

  /** Deletes all keys. */
  async function clear(): Promise<void> {
    for (const { access } of members) {
      const attempt = () => connectEtcd(access)('kv/deleterange', keyRange('a', 'z'));
      for (let left = 300; left > 0 && !(await attempt().catch(() => null)); left -= 1) await setTimeout(200);
    }
  }

  await clear();
  return {
    members,
    clear,
    async stop(): Promise<void> {
      for (const { child } of members) child.kill('SIGKILL');
      await Promise.all(members.map(({ ended }) => ended));
      await rm(directory, { recursive: true });
    },
  };
}
