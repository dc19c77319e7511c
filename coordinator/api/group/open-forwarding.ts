// Wires the API of a coordinator in a group, and opens the port between coordinators.

import type { TLSSocket } from 'node:tls';
import type { FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { parseFingerprint } from '../../../shared/lib/fingerprint.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import type { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import type { ApiPort } from '../../core/cluster/coordinator-group.ts';
import type { PeerAnswers } from '../../standby/members/database-copies.ts';
import { AuditEntry } from '../../store/audit.ts';
import { type ApiOptions, buildApi } from '../build-api.ts';
import { listen } from '../listen.ts';
import type { Access, Api } from '../typed-instance.ts';
import { exposeRole } from '../views/group-metrics.ts';
import { type Entrance, recogniseForwarded } from './forwarded-callers.ts';
import { auditPath, batchSize, startGroupAudit } from './group-audit.ts';
import { createLeaderLink, type GroupEdges, misdirected } from './leader-link.ts';

export interface ApiGroup extends GroupEdges {
  /** The address to listen on. */
  readonly host: string;
  /** Routes below `/peer/`. They have no role, and followers answer them too. */
  readonly peerAnswers?: PeerAnswers;
  /** Receives the port of the API if the other members can reach it. A renewal changes the fingerprint in this object. */
  readonly announce?: (port: ApiPort) => void;
}

type SharedOptions = Pick<ApiOptions, 'coordination' | 'log' | 'access' | 'exposeProcess' | 'forwarding'>;

/** Returns the options for the socket and the port, instead of those of a `single` coordinator. Throws as `listen` does. */
export async function openForwarding(
  group: ApiGroup,
  single: SharedOptions,
  { clock, stack }: { readonly clock: Clock; readonly stack: ReleaseStack },
): Promise<(entrance: Entrance) => SharedOptions> {
  const { host, member, leadership } = group;
  const link = createLeaderLink(group, clock);
  const audit = startGroupAudit(single.access.audit, { leadership, link, clock, log: single.log, stack });
  const shared = { ...single, access: { ...single.access, audit, group: leadership.group } };

  const peers = buildApi({
    ...shared,
    recognise: recogniseForwarded(shared.access),
    // The follower has applied its limits, and adds the metrics of its own process.
    limits: null,
    exposeProcess: async () => '',
    certificate: { certificatePem: member.tls.cert, keyPem: member.tls.key },
    peers: {
      ca: member.tls.ca,
      serve(api) {
        servePeers(api, group, audit);
        for (const [path, answer] of Object.entries(group.peerAnswers ?? {})) api.get(path, answer);
      },
    },
  });
  stack.defer('the port between coordinators', () => peers.close());
  await listen(peers, { host, port: member.self.peerPort }, 'the other coordinators need this port');

  const exposeProcess = async () => exposeRole(leadership.group()) + (await single.exposeProcess());
  async function whyLeaderless(): Promise<string[]> {
    if (leadership.isLeading()) return [];
    const answer = await link.ask({ method: 'GET', path: '/livez' });
    return answer.kind === 'answered' ? [] : [answer.why];
  }
  return (entrance) => ({
    ...shared,
    access: { ...shared.access, whyLeaderless },
    exposeProcess,
    forwarding: { leadership, link, entrance, exposeProcess },
  });
}

/** Two texts of 1,000 characters, each of which JSON may write with 6 bytes. */
const entryBytes = 16 * 1024;

/**
 * What the port between coordinators has besides the API. It admits only current members, and never forwards, so no request can go in
 * circles.
 */
function servePeers(api: Api, { member, leadership }: GroupEdges, audit: Access['audit']): void {
  function whyRefused({ socket, routeOptions: { url = '' } }: FastifyRequest): string | null {
    const { self } = leadership.group();
    // The certificate of a removed coordinator is still signed by the CA.
    const shown = (socket as TLSSocket).getPeerX509Certificate()?.fingerprint256;
    if (!member.coordinators().some(({ fingerprint }) => shown && fingerprint === parseFingerprint(shown)))
      return `${self} does not know this coordinator as a member`;
    const isForLeader = url === auditPath || !url.startsWith('/peer/');
    return isForLeader && !leadership.isLeading() ? `${self} no longer leads` : null;
  }

  api.addHook('onRequest', (request, reply, done) => {
    const why = whyRefused(request);
    if (why === null) done();
    else void reply.code(misdirected).send(why);
  });

  const schema = { hide: true, body: Type.Array(AuditEntry, { maxItems: batchSize }) };
  api.post(auditPath, { schema, bodyLimit: batchSize * entryBytes }, ({ body }, reply) => {
    audit.append(...body);
    void reply.code(204).send();
  });
}
