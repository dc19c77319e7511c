// Sends a request to another coordinator of the group, over mutual TLS.
import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { type Agent, request as requestOverTls } from 'node:https';
import { Readable } from 'node:stream';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { parseFingerprint } from '../../shared/lib/fingerprint.ts';
import type { MutualTls } from './own-member.ts';

export interface Peer {
  readonly host: string;
  readonly port: number;
  readonly tls: MutualTls;
  /** Of its certificate. Without it, the certificate must name `host`. */
  readonly fingerprint?: string;
}

export interface PeerRequest {
  readonly method: string;
  readonly path: string;
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: string | Readable | undefined;
  /** Also ends the response. */
  readonly signal: AbortSignal;
  /** Without it, the request has a connection of its own. */
  readonly agent?: Agent | undefined;
  /** Until this is called, the peer has certainly received nothing, and `body` is unread. */
  readonly onSend?: () => void;
}

/** Resolves when the response begins. Rejects with the error of the connection, and never repeats the request. */
export function requestPeer(
  { host, port, tls, fingerprint }: Peer,
  { body, onSend, agent, ...wanted }: PeerRequest,
): Promise<IncomingMessage> {
  function check(name: string, certificate: PeerCertificate): Error | undefined {
    if (fingerprint === undefined) return checkServerIdentity(name, certificate);
    if (parseFingerprint(certificate.fingerprint256) === fingerprint) return undefined;
    return new Error(`${host} shows another certificate than the one it has joined with`);
  }

  return new Promise((resolve, reject) => {
    const place = {
      host,
      port,
      ...tls,
      allowPartialTrustChain: true,
      checkServerIdentity: check,
      agent: agent ?? false,
    };
    const request = requestOverTls({ ...place, ...wanted }, resolve);
    function send(): void {
      onSend?.();
      if (body instanceof Readable) body.pipe(request);
      else request.end(body);
    }
    request.on('error', reject);
    request.once('socket', (socket) => (request.reusedSocket ? send() : socket.once('secureConnect', send)));
  });
}
