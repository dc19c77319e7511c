// What the port between coordinators has besides the API. It admits only current members, and never forwards, so no request can go in circles.
import type { TLSSocket } from 'node:tls';
import type { FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { parseFingerprint } from '../../../shared/lib/fingerprint.ts';
import { AuditEntry } from '../../store/audit.ts';
import type { Access, Api } from '../typed-instance.ts';
import { auditPath, batchSize } from './group-audit.ts';
import { type GroupEdges, misdirected } from './leader-link.ts';

/** Two texts of 1,000 characters, each of which JSON may write with 6 bytes. */
const entryBytes = 16 * 1024;

export function servePeers(api: Api, { member, leadership }: GroupEdges, audit: Access['audit']): void {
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
