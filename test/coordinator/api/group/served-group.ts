// Three whole coordinators with their sockets and ports. Their log is in memory, and time stands still, so followers lag until a test moves it.
import { X509Certificate } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { openApi } from '../../../../coordinator/api/open-api.ts';
import { issueCertificate, makeAuthority } from '../../../../coordinator/standby/group-certificates.ts';
import type { Coordinator } from '../../../../coordinator/store/group.ts';
import { parseFingerprint } from '../../../../shared/lib/fingerprint.ts';
import { ReleaseStack } from '../../../../shared/runtime/release-stack.ts';
import { freePort } from '../../../support/bus/nats-server-process.ts';
import { fillingCluster } from '../../../support/plans/plan-in-flight.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';
import { startGroup } from '../../standby/group.ts';

const host = '127.0.0.1';
const authority = await makeAuthority();

export async function certify(name: string, by = authority) {
  const { certificatePem: cert, keyPem: key } = await issueCertificate(by, { name, host } as Coordinator);
  return { ca: authority.certificatePem, cert, key };
}

const certificates = { a: await certify('a'), b: await certify('b'), c: await certify('c') };

/** `a` leads. Only `c` admits viewers without a token. */
export async function serveGroup() {
  const group = await startGroup(fillingCluster);
  const directory = await mkdtemp(join(tmpdir(), 'mortar-group-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const coordinators: Coordinator[] = [];

  async function serve(name: keyof typeof certificates) {
    const [own, tls, stack] = [group[name], certificates[name], new ReleaseStack()];
    const fingerprint = parseFingerprint(new X509Certificate(tls.cert).fingerprint256);
    const self = { name, host, peerPort: await freePort(), fingerprint } as Coordinator;
    coordinators.push(self);
    const socket = join(directory, `${name}.sock`);
    const closeApi = async (): Promise<void> => void (await stack.release());
    onTestFinished(closeApi);
    const url = await openApi(
      {
        host,
        port: await freePort(),
        names: [],
        socket,
        ...(name === 'c' && { anonymous: 'viewer' as const }),
      },
      {
        ...{ ...own, clock: group.clock, log: recordLog().log, stack, dashboard: [], onCertificate() {} },
        ownCertificate: () => Promise.reject(new Error('the loopback needs none')),
        exposeProcess: async () => `process_of_${name} 1\n`,
        group: { host, leadership: own.leadership, member: { self, tls, coordinators: () => coordinators } },
      },
    );
    return { ...own, url, socket: `unix:${socket}`, peer: { host, port: self.peerPort, tls }, closeApi };
  }

  return { ...group, coordinators, a: await serve('a'), b: await serve('b'), c: await serve('c') };
}
