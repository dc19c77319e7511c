// Sends one HTTP request to a port or to a unix socket, which fetch does not support. The command and the test lab use it.

import type { IncomingMessage, RequestOptions } from 'node:http';
import { userInfo } from 'node:os';
import { text } from 'node:stream/consumers';
import { hostFromUrl } from '../../shared/lib/ip-address.ts';
import { tryOrNull } from '../../shared/runtime/failures.ts';
import { requestOverHttp } from '../../shared/runtime/http-client.ts';

export interface Request {
  readonly method: string;
  /** Includes the query. */
  readonly path: string;
  /** Sent as JSON. */
  readonly body?: unknown;
  readonly token?: string | undefined;
  /** Of the server's certificate for HTTPS. Without it, the certificate must come from a trusted CA. */
  readonly fingerprint?: string | undefined;
  /** Whether an unknown name in a filter is an error instead of an empty list. */
  readonly isStrict?: boolean;
}

export interface Exchange extends Request {
  readonly timeoutMs: number;
  /** Ends it earlier. */
  readonly signal?: AbortSignal | undefined;
}

export interface Answered {
  readonly status: number;
  /** The program that answered, if it says so. */
  readonly server: string | undefined;
  /** The follower that has answered from its own state, because no leader did. */
  readonly follower: string | undefined;
  /** The URLs of all members, if a group has answered. */
  readonly members?: readonly string[] | undefined;
  readonly text: string;
}

/**
 * Returns the response of the coordinator at `url` (`http://HOST:PORT`, `https://…` or `unix:/PATH`). Rejects with the error of the
 * connection, with an AbortError or TimeoutError after `timeoutMs`, and as `connectSecurely` does.
 */
export async function exchange(url: URL, { timeoutMs, signal, ...request }: Exchange): Promise<Answered> {
  const late = AbortSignal.timeout(timeoutMs);
  const response = await openExchange(
    url,
    request,
    signal === undefined ? late : AbortSignal.any([late, signal]),
  );
  const { statusCode: status = 0, headers } = response;
  const follower = headers['x-mortar-no-leader']?.toString();
  const members = headers['x-mortar-coordinators']?.toString().split(',');
  return { status, server: headers.server?.toString(), follower, members, text: await text(response) };
}

/** Resolves when the response begins. `signal` can still end it after that. */
export async function openExchange(
  url: URL,
  request: Request,
  signal: AbortSignal,
): Promise<IncomingMessage> {
  const { method, path, body, token, fingerprint = null, isStrict = false } = request;
  const isLocal = url.protocol === 'unix:';
  const payload = body === undefined ? undefined : JSON.stringify(body);
  // The variable USER is missing in cron jobs, and an account may have no name.
  const user = isLocal ? (process.env.SUDO_USER ?? tryOrNull(() => userInfo().username)) : null;
  const headers = {
    ...(isStrict ? { prefer: 'handling=strict' } : {}),
    ...(payload === undefined
      ? {}
      : { 'content-type': 'application/json', 'content-length': Buffer.byteLength(payload) }),
    ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
    // The name for the coordinator's journal. The coordinator accepts it only on its own host.
    ...(user === null ? {} : { 'x-mortar-user': user }),
  };
  const place = await placeOf(url, fingerprint, signal);
  return requestOverHttp({ ...place, method, path, headers, signal }, payload);
}

async function placeOf(url: URL, fingerprint: string | null, signal: AbortSignal): Promise<RequestOptions> {
  if (url.protocol === 'unix:') {
    // With `socketPath`, Node would check whether "localhost" is an IPv6 address, and compiling that pattern takes 5 ms.
    const path = decodeURIComponent(url.pathname);
    return { createConnection: () => process.getBuiltinModule('node:net').connect({ path }) };
  }
  const [host, port] = [
    hostFromUrl(url.hostname),
    Number(url.port || (url.protocol === 'https:' ? 443 : 80)),
  ];
  if (url.protocol === 'http:') return { host, port };
  // Loaded here, because TLS doubles the start time of the command, and the coordinator's own host does not use it.
  const { connectSecurely } = await import('../../shared/runtime/connect-securely.ts');
  const socket = await connectSecurely({ host, port, fingerprint, signal });
  return { host, port, createConnection: () => socket };
}
