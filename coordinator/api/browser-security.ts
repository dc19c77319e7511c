// Protects the API from foreign web pages in the browser of an operator. It sends security headers but no CORS headers, rejects unknown host
// names (DNS rebinding), and accepts only JSON bodies, for which a foreign page needs a preflight request.

import { IncomingMessage, ServerResponse } from 'node:http';
import { isIP, Socket } from 'node:net';
import helmet from 'helmet';
import { MortarError } from '../../shared/lib/errors.ts';
import { hostFromUrl } from '../../shared/lib/ip-address.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { addressOf } from './callers.ts';
import type { Api } from './typed-instance.ts';

const careful = helmet({
  contentSecurityPolicy: {
    useDefaults: false,
    directives: {
      defaultSrc: ["'self'"],
      baseUri: ["'none'"],
      formAction: ["'none'"],
      frameAncestors: ["'none'"],
    },
  },
  xFrameOptions: { action: 'deny' },
  // A browser with this header would never again use HTTP for this host, nor accept an unknown certificate.
  strictTransportSecurity: false,
  // Only for obsolete browsers and plug-ins.
  xDnsPrefetchControl: false,
  xDownloadOptions: false,
  xPermittedCrossDomainPolicies: false,
  xXssProtection: false,
});

/** The headers of helmet are the same for every request, so they are computed once. */
function carefulHeaders(): Record<string, string> {
  const request = new IncomingMessage(new Socket());
  const response = new ServerResponse(request);
  careful(request, response, () => {});
  return response.getHeaders() as Record<string, string>;
}

/** Headers of a route take precedence. */
export function addSecurityHeaders(api: Api): void {
  // Responses depend on the caller and the time, so they must not be cached. The command recognises a coordinator by `server`.
  const headers = Object.entries({ ...carefulHeaders(), 'cache-control': 'no-store', server: 'mortar' });
  api.addHook('onSend', (_request, reply, _payload, done) => {
    for (const [name, value] of headers) if (!reply.hasHeader(name)) void reply.header(name, value);
    done();
  });
}

export function refuseForeignPages(api: Api, log: Log, ownNames: () => Iterable<string>): void {
  // After the rate limit, because this check reads the whole state, which is expensive with many servers.
  api.addHook('preParsing', (request, _reply, _payload, done) => {
    const problem = request.is404
      ? null
      : (hostProblem(request.hostname, ownNames) ??
        originProblem(request.headers['sec-fetch-site']?.toString(), request.method));
    if (problem === null) return done();
    log.warn(
      { address: addressOf(request), problem },
      'refused a request that may come from a page of another site',
    );
    throw new MortarError('bad-input', problem);
  });
}

/**
 * Returns why a request with this Host header (without port) is refused, or null. Addresses, `localhost` and `ownNames` are allowed,
 * because an attacker cannot own them. `ownNames` is called only if needed.
 */
function hostProblem(host: string, ownNames: () => Iterable<string>): string | null {
  const name = hostFromUrl(host).toLowerCase();
  if (isIP(name) !== 0 || name === 'localhost') return null;
  for (const own of ownNames()) if (own.toLowerCase() === name) return null;
  return `unknown host name "${host}": use the address or host name of the coordinator, or add this name to names under [http] in coordinator.toml`;
}

/** Returns why a request with this Sec-Fetch-Site header is refused, or null. Only browsers send it. */
function originProblem(fetchSite: string | undefined, method: string): string | null {
  const changesNothing = method === 'GET' || method === 'HEAD';
  if (changesNothing || fetchSite === undefined || ['same-origin', 'none'].includes(fetchSite)) return null;
  return 'changes requested by pages of other sites are refused';
}
