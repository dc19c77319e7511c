// The bus of a group on the loopback: real nats-servers, stores and join ports, without etcd and the loop. The first member leads.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readCoordinatorConfig } from '../../../coordinator/config.ts';
import { createBusKeys } from '../../../coordinator/link/bus-authority.ts';
import { serveJoins } from '../../../coordinator/link/join-server.ts';
import type { Role } from '../../../coordinator/link/nats-cluster.ts';
import { openBus } from '../../../coordinator/link/open-bus.ts';
import { createPulseSender } from '../../../coordinator/link/send-pulse.ts';
import { issueCertificate, makeAuthority } from '../../../coordinator/standby/group-certificates.ts';
import { programFiles } from '../../../coordinator/standby/group-programs.ts';
import { readMember, writeMember } from '../../../coordinator/standby/own-member.ts';
import type { Coordinator } from '../../../coordinator/store/group.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { makeCertificate, type PemPair } from '../../../coordinator/trust/certificate.ts';
import { findNatsServer } from '../../../packaging/nats-server.ts';
import { systemClock as clock } from '../../../shared/runtime/clock.ts';
import { connectNatsBus } from '../../../shared/runtime/nats-bus.ts';
import { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { recordLog } from '../runtime/log-recorder.ts';
import { makeMembership } from './make-membership.ts';
import { freePort } from './nats-server-process.ts';
import { whenConnected } from './when-connected.ts';

export type BusHost = Awaited<ReturnType<typeof createHost>>;

const host = '127.0.0.1';

/** Returns three hosts, on which nothing runs yet. `url` is that of an external NATS. */
export async function createBusGroup(directory: string, url?: string): Promise<[BusHost, BusHost, BusHost]> {
  const authority = await makeAuthority();
  const secrets = {
    certificate: await makeCertificate('mortar-coordinator', [host]),
    'bus-keys': createBusKeys(),
  };
  const create = (name: string) => createHost(join(directory, name), name, authority, url);
  const [a, b, c] = [await create('a'), await create('b'), await create('c')];
  for (const { store, knows } of [a, b, c]) {
    for (const [name, value] of Object.entries(secrets)) store.keepSecret(name, JSON.stringify(value));
    store.sharedLog.begin('log');
    knows.coordinators = [a.self, b.self, c.self];
  }
  a.store.sharedLog.attach({
    isLeading: () => true,
    append(number, write) {
      for (const { store, knows } of [b, c]) if (knows.leader !== null) store.sharedLog.replay(number, write);
    },
    abandon(cause) {
      throw cause;
    },
  });
  return [a, b, c];
}

async function createHost(directory: string, name: string, authority: PemPair, url: string | undefined) {
  const { log } = recordLog();
  const self: Coordinator = {
    ...{ name, host, joinPort: await freePort(), natsPort: await freePort(), routePort: await freePort() },
    ...{ peerPort: 1, etcdPort: 1, fingerprint: '' },
    status: 'member',
  };
  /** Without a leader, its database gets no changes. */
  const knows: { coordinators: Coordinator[]; leader: string | null } = { coordinators: [], leader: 'a' };
  const { certificatePem: cert, keyPem: key } = await issueCertificate(authority, self);
  const file = { identity: 'log', self, others: [] };
  await writeMember(directory, { ...file, tls: { ca: authority.certificatePem, cert, key } });
  const member = await readMember(directory, file, () => knows.coordinators);
  const path = join(directory, 'coordinator.toml');
  const server = url === undefined ? `binary = "${await findNatsServer()}"` : `url = "${url}"`;
  await writeFile(path, `state_directory = "${directory}"\n[nats]\nhost = "${host}"\n${server}\n`);
  const config = await readCoordinatorConfig(path);
  const store = openStore({ directory: ':memory:', log });
  const role: Role = {
    isLeading: () => knows.leader === name,
    group: () => ({
      ...{ self: name, leader: knows.leader, hasMajority: knows.leader !== null },
      members: [{ name, isOnline: knows.leader !== null, lag: 0, version: null, problem: null }],
    }),
  };
  let stack = new ReleaseStack();
  let nats: ChildProcess | null = null;

  function startNats(): void {
    nats ??= spawn('sh', [programFiles(directory, 'nats').script], { stdio: 'ignore' });
  }

  return {
    ...{ self, knows, store, member, startNats },
    async start() {
      stack = new ReleaseStack();
      const { access, authority, certificate, serve } = await openBus(config, { store, log, stack, member });
      if (url === undefined) startNats();
      const bus = await connectNatsBus({ access, name, log });
      stack.defer('the bus', () => bus.close());
      await whenConnected(bus);
      const made = makeMembership({ authority, store, now: Date.now() });
      const membership = await serve(made.membership, role);
      stack.defer(
        'joining',
        await serveJoins({ host, port: self.joinPort, certificate, membership, clock, log }),
      );
      createPulseSender({ ...role, bus, clock, log, authority }).start(stack);
      return { ...made, bus, certificate, door: authority.door };
    },
    /** Its nats-server keeps running. */
    stop: () => stack.release(),
    signalNats: (signal: 'SIGSTOP' | 'SIGCONT') => nats?.kill(signal),
    async killNats(): Promise<void> {
      await rm(programFiles(directory, 'nats').pid, { force: true });
      if (nats?.kill('SIGKILL')) await once(nats, 'exit');
      nats = null;
    },
  };
}
