// The store and the replica of a leader in this process, on one real etcd with the flags of a group.
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { CoordinatorConfig } from '../../../coordinator/config.ts';
import { connectEtcd } from '../../../coordinator/standby/etcd-client.ts';
import { openEtcdLog } from '../../../coordinator/standby/etcd-log.ts';
import { etcdAccess, runEtcd } from '../../../coordinator/standby/etcd-server.ts';
import { issueCertificate, makeAuthority } from '../../../coordinator/standby/group-certificates.ts';
import { programFiles } from '../../../coordinator/standby/group-programs.ts';
import { writeMember } from '../../../coordinator/standby/own-member.ts';
import { createReplica } from '../../../coordinator/standby/replica.ts';
import type { Coordinator } from '../../../coordinator/store/group.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { systemClock as clock } from '../../../shared/runtime/clock.ts';
import { parseConfig } from '../../../shared/runtime/config-file.ts';
import type { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { freePort } from '../bus/nats-server-process.ts';
import { recordLog } from '../runtime/log-recorder.ts';

export async function startLoneLeader(stack: ReleaseStack, binary: string) {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-etcd-'));
  stack.defer('the directory', () => rm(directory, { recursive: true }));
  const settings = `state_directory = "${directory}"
    nats.host = "127.0.0.1"
    group = { etcd_client_port = ${await freePort()}, etcd_binary = "${binary}" }`;
  const config = parseConfig('coordinator.toml', settings, CoordinatorConfig);
  const self = { name: 'a', host: '127.0.0.1', etcdPort: await freePort() } as Coordinator;
  const authority = await makeAuthority();
  const { certificatePem: cert, keyPem: key } = await issueCertificate(authority, self);
  const member = { identity: 'lone', self, others: [], tls: { ca: authority.certificatePem, cert, key } };
  await writeMember(directory, member);
  await runEtcd(config, member);
  const script = programFiles(directory, 'etcd').script;
  const etcd = spawn('setpriv', ['--pdeathsig', 'KILL', 'sh', script], { stdio: 'ignore' });
  const ended = once(etcd, 'exit');
  stack.defer('etcd', async () => void (etcd.kill('SIGKILL') && (await ended)));

  const { log } = recordLog();
  const store = openStore({ directory, log });
  stack.defer('the store', () => store.close());
  store.sharedLog.begin(member.identity);
  const access = etcdAccess(config, member.tls);
  const edges = {
    call: connectEtcd(access),
    changeLog: await openEtcdLog('a', access),
    names: () => ['a'],
    positionOf: async () => store.sharedLog.position(),
    clock,
    log,
  };
  const leading = Promise.withResolvers<void>();
  createReplica({
    ...{ ...edges, store, name: 'a', onOutdated() {} },
    onDeposed(error) {
      throw error;
    },
  }).start(stack, { onLead: leading.resolve, onChange() {}, warning: () => null });
  await Promise.race([leading.promise, ended.then(() => Promise.reject(new Error('etcd has ended')))]);

  return {
    ...edges,
    /** Makes changes that have about `bytes` each after compression. */
    async change(count: number, bytes: number): Promise<void> {
      for (let left = count; left > 0; left -= 1) {
        store.keepSecret('place', randomBytes(bytes).toString('base64'));
        await setImmediate();
      }
    },
    async status() {
      const said = await edges.call<Record<string, string>>('maintenance/status', {}, 60_000);
      return {
        fileBytes: Number(said.dbSize),
        usedBytes: Number(said.dbSizeInUse),
        writes: Number(said.raftIndex),
      };
    },
    /** Without the pages of its database, which the kernel can take back. */
    async memoryBytes(): Promise<number> {
      return (
        1024 * Number(/^RssAnon:\s+(\d+)/m.exec(await readFile(`/proc/${etcd.pid}/status`, 'utf8'))?.[1])
      );
    },
  };
}
