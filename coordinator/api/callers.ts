// Identifies callers. On the unix socket, file permissions control access; on the port, tokens do.
import type { FastifyRequest } from 'fastify';
import type { AccessRole } from '../../shared/model/access-roles.ts';
import type { ApiPort } from '../core/cluster/coordinator-group.ts';
import type { StoredToken, Tokens } from '../store/tokens.ts';
import { findToken } from './bearer-tokens.ts';

export interface Caller {
  /** The name for the journal and the audit log. */
  readonly name: string;
  readonly role: AccessRole;
  /** Null for callers on the coordinator host. */
  readonly address: string | null;
  /** Whether the caller has no token and was admitted because anonymous reading is enabled. */
  readonly isAnonymous?: true;
  /** The port of the follower that has forwarded the request. */
  readonly port?: ApiPort;
}

/** Returns the caller of a request, or a sentence that says why the caller is unknown. */
export type Recognise = (request: FastifyRequest) => Caller | string;

/**
 * For the unix socket. Every caller is an admin under the name in the request. The kernel has already checked access, and an admin could
 * use any name anyway.
 */
export function recogniseLocal({ headers }: FastifyRequest): Caller {
  const name = headers['x-mortar-user'];
  const isName = typeof name === 'string' && /^[\w.@-]{1,64}$/.test(name);
  return { name: isName ? name : 'an operator', role: 'admin', address: null };
}

/** For the port. Callers need a token, unless `anonymous` is a role. `now` returns ms since 1970. */
export function recogniseByToken(
  tokens: Pick<Tokens, 'find'>,
  now: () => number,
  anonymous: AccessRole | null,
): Recognise {
  // Clients send the same token with each request of a connection. This cache avoids the hash, which would take a tenth of the time of a
  // request.
  const shown = new WeakMap<object, { authorization: string; token: StoredToken }>();

  function tokenOf(socket: object, authorization: string): StoredToken | null {
    const last = shown.get(socket);
    if (last?.authorization === authorization && tokens.find(last.token.id) === last.token) return last.token;
    const [, text = ''] = /^Bearer +(\S+)$/i.exec(authorization) ?? [];
    const token = findToken(text, (id) => tokens.find(id));
    if (token !== null) shown.set(socket, { authorization, token });
    return token;
  }

  return (request) => {
    const { authorization } = request.headers;
    const address = addressOf(request);
    if (authorization === undefined) {
      return anonymous === null
        ? 'this requires a token (Authorization: Bearer …)'
        : { name: 'anonymous', role: anonymous, address, isAnonymous: true };
    }
    const token = tokenOf(request.socket, authorization);
    if (token === null) return 'unknown token; it may have been revoked';
    if (token.expiresAt <= now()) {
      return `the token ${token.name} expired at ${new Date(token.expiresAt).toISOString()}; create a new one`;
    }
    return { name: token.name, role: token.role, address };
  };
}

/** Returns the address of the client. A connection that was closed in the meantime has none. */
export function addressOf({ ip }: { ip: string | undefined }): string {
  return ip ?? 'unknown';
}

/** Describes a caller for a sentence: `alice on the coordinator host`. */
export function describeCaller({ name, address }: Caller): string {
  return `${name} ${address === null ? 'on the coordinator host' : `from ${address}`}`;
}
