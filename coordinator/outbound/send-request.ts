// The one way out for the HTTP requests of the coordinator: directly, or through the proxy of its environment. Redirects are not followed,
// because secrets would be sent to an address that the operator has not configured.
import { addAbortListener } from 'node:events';
import type { Agent, IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { authorities } from '../../shared/runtime/connect-securely.ts';
import { chooseProxy } from './choose-proxy.ts';

/** All in PEM. */
export interface TlsFiles {
  /** Trusted instead of the CAs of this host. */
  readonly ca?: string;
  /** The client certificate. */
  readonly cert?: string;
  readonly key?: string;
}

export interface OutboundRequest {
  readonly url: URL;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  readonly tls?: TlsFiles;
  /** Also ends the response. */
  readonly signal: AbortSignal;
}

/**
 * Resolves when the response begins, whatever its status is. Rejects as `chooseProxy` throws, or with an error that has the `code` of the
 * connection's. No error contains the path of the URL or the credentials for the proxy.
 */
export async function sendRequest(request: OutboundRequest): Promise<IncomingMessage> {
  const proxy = chooseProxy(request.url, process.env);
  if (proxy === null) return send(request, undefined);
  try {
    const response = await send(request, proxy.href);
    if (response.statusCode !== 407) return response;
    response.destroy();
    throw new Error('407 Proxy Authentication Required');
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw Object.assign(new Error(`through the proxy ${proxy.origin}`, { cause }), { code });
  }
}

async function send(
  { url, method, headers, body, tls, signal }: OutboundRequest,
  proxy: string | undefined,
): Promise<IncomingMessage> {
  const isSecure = url.protocol === 'https:';
  const client = isSecure ? process.getBuiltinModule('node:https') : process.getBuiltinModule('node:http');
  const agent: Agent = new client.Agent({ proxyEnv: { http_proxy: proxy, https_proxy: proxy } });
  // Until a tunnel is open, its socket is not the request's: Node closes it neither on the signal nor when the proxy refuses.
  let socket: Duplex | null | undefined;
  const connect = agent.createConnection.bind(agent);
  agent.createConnection = (...parameters) => {
    socket = connect(...parameters);
    return socket;
  };
  const options = {
    method,
    signal,
    headers: { ...headers, 'content-length': Buffer.byteLength(body) },
    agent,
    ...(isSecure && { ...tls, ca: tls?.ca ?? authorities() }),
  };
  const { promise, resolve, reject } = Promise.withResolvers<IncomingMessage>();
  client.request(url, options, resolve).on('error', reject).end(body);
  using _listener = addAbortListener(signal, () => reject(new Error('aborted', { cause: signal.reason })));
  try {
    return await promise;
  } catch (error) {
    socket?.destroy();
    throw error;
  }
}
