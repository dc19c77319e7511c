// How a caller travels with a forwarded request. The follower only says where the request has arrived; the leader checks the token, so a new or
// revoked one counts at once. Only the port between coordinators reads these headers.
import type { OutgoingHttpHeaders } from 'node:http';
import type { FastifyRequest } from 'fastify';
import type { AccessRole } from '../../../shared/model/access-roles.ts';
import { addressOf, type Recognise, recogniseByToken, recogniseLocal } from '../callers.ts';
import type { Access } from '../typed-instance.ts';
import { isRead } from './leader-link.ts';

/** Where a request has arrived at a follower. */
export interface Entrance {
  readonly kind: 'socket' | 'port';
  /** The role of callers without a token on its port. */
  readonly anonymous: AccessRole | null;
  readonly port: Access['port'];
}

const entranceHeader = 'x-mortar-entrance';
/** No other header of a caller reaches the leader. */
const readHeaders = ['authorization', 'x-mortar-user', 'prefer'];
const changeHeaders = [
  ...readHeaders,
  'if-match',
  'if-none-match',
  'content-type',
  'content-length',
  'transfer-encoding',
];

export function forwardedHeaders(request: FastifyRequest, entrance: Entrance): OutgoingHttpHeaders {
  const passed = isRead(request.method) ? readHeaders : changeHeaders;
  return {
    ...Object.fromEntries(Object.entries(request.headers).filter(([name]) => passed.includes(name))),
    [entranceHeader]: encodeURIComponent(JSON.stringify(entrance)),
    'x-forwarded-for': addressOf(request),
  };
}

export function recogniseForwarded({ tokens, now }: Pick<Access, 'tokens' | 'now'>): Recognise {
  return (request) => {
    const header = request.headers[entranceHeader];
    if (typeof header !== 'string') return 'the request names no caller';
    const { kind, anonymous, port }: Entrance = JSON.parse(decodeURIComponent(header));
    const recognise = kind === 'socket' ? recogniseLocal : recogniseByToken(tokens, now, anonymous);
    const caller = recognise(request);
    return typeof caller === 'string' ? caller : { ...caller, port };
  };
}
