// Opens the API on its unix socket, for local users, and on its port, for all others.
import { hostname } from 'node:os';
import { Server } from 'node:tls';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import type { CoordinatorConfig } from '../config.ts';
import { isLoopbackHost } from '../settings/host-setting.ts';
import type { GroupRequests } from '../standby/group-requests.ts';
import type { Store } from '../store/open-store.ts';
import type { PemPair } from '../trust/certificate.ts';
import { type ApiOptions, buildApi } from './build-api.ts';
import { recogniseByToken, recogniseLocal } from './callers.ts';
import type { DashboardFile } from './dashboard-files.ts';
import { type ApiGroup, openForwarding } from './group/open-forwarding.ts';
import { listen, listenOnSocket } from './listen.ts';
import { allowPlainOnLoopback, listenOnLoopback } from './loopback.ts';
import {
  choosingByName,
  followCertificate,
  type PortCertificate,
  portCertificate,
  portUrl,
} from './port-certificate.ts';

export interface ApiEdges extends Pick<ApiOptions, 'coordination' | 'log' | 'exposeProcess'> {
  readonly groupRequests?: GroupRequests;
  readonly store: Store;
  readonly clock: Clock;
  readonly stack: ReleaseStack;
  readonly dashboard: readonly DashboardFile[];
  /** The coordinator's own certificate, for a port that other hosts can reach. */
  readonly ownCertificate: () => Promise<PortCertificate>;
  /** One for the present names of the host, signed by that; null if it has them all. Servers know its fingerprint, so it never changes. */
  readonly namedCertificate?: () => Promise<PemPair | null>;
  /** Receives the PEM of the configured certificate, and of each newer one; null while it is not usable. */
  readonly onCertificate: (pem: string | null) => void;
  /** Missing for a single coordinator. */
  readonly group?: ApiGroup | undefined;
}

/**
 * Opens the socket and the port, registers both on `stack`, and returns the URL of the port. Throws as `listen` does.
 */
export async function openApi(config: CoordinatorConfig['http'], edges: ApiEdges): Promise<string> {
  const { coordination, store, clock, log, stack, dashboard, exposeProcess } = edges;
  const readCertificate = () => portCertificate(config, edges.ownCertificate);
  let isUsable = true;
  // A renewal that failed halfway must not leave the cluster without its coordinator.
  const certificate = await readCertificate().catch((error: unknown) => {
    isUsable = false;
    log.error({ error }, 'invalid certificate; the API uses the coordinator’s own');
    return edges.ownCertificate();
  });
  const inGroup = edges.group?.member.self.host;
  const url = portUrl(config, certificate, inGroup);
  const port = { url, fingerprint: certificate?.fingerprint ?? null };
  const access = {
    tokens: store.tokens,
    audit: store.audit,
    now: clock.now,
    port,
    salt: store.knownSecret('certificate') ?? '',
    groupRequests: edges.groupRequests,
  };
  const shared = { coordination, log, access, exposeProcess };
  const anonymous = config.anonymous ?? null;
  const optionsAt =
    edges.group === undefined ? () => shared : await openForwarding(edges.group, shared, edges);

  const local = buildApi({
    ...optionsAt({ kind: 'socket', anonymous, port }),
    recognise: recogniseLocal,
    limits: null,
  });
  stack.defer('the API on its socket', () => local.close());
  await listenOnSocket(local, config.socket);

  const named =
    certificate === null || config.tls !== undefined
      ? null
      : await edges.namedCertificate?.().catch((error: unknown) => {
          log.warn({ error }, 'the certificate of the API does not fit its host names');
          return null;
        });
  const api = buildApi({
    ...optionsAt({ kind: 'port', anonymous, port }),
    recognise: recogniseByToken(store.tokens, clock.now, anonymous),
    hostNames: [hostname(), ...config.names, ...(inGroup === undefined ? [] : [inGroup])],
    dashboard,
    ...(certificate && { certificate, ...(named && { tls: choosingByName(certificate, named) }) }),
  });
  stack.defer('the API', () => api.close());
  // The loopback stays as it is without `host`: only [http.tls] makes it require TLS.
  if (api.server instanceof Server && config.tls === undefined) allowPlainOnLoopback(api.server);
  await listen(api, config);
  if (inGroup !== undefined && (isLoopbackHost(inGroup) || !isLoopbackHost(config.host)))
    edges.group?.announce?.(port);
  stack.defer('the API on the loopback', await listenOnLoopback(api, log));
  if (certificate !== null && config.tls !== undefined) {
    edges.onCertificate(isUsable ? certificate.certificatePem : null);
    const following = followCertificate({
      first: certificate,
      clock,
      log,
      read: async () => (await readCertificate()) ?? certificate,
      show(newer) {
        if (api.server instanceof Server)
          api.server.setSecureContext({ cert: newer.certificatePem, key: newer.keyPem });
        port.fingerprint = newer.fingerprint;
        edges.onCertificate(newer.certificatePem);
      },
    });
    following.start();
    stack.defer('the certificate of the API', () => following.stop());
  }
  return url;
}
