// Builds the HTTP API without opening a socket, so tests can inject requests. Schemas validate requests and document responses; responses
// are sent as the views return them.

import { hostname } from 'node:os';
import type { TLSSocket, TlsOptions } from 'node:tls';
import swagger from '@fastify/swagger';
import { type TypeBoxTypeProvider, TypeBoxValidatorCompiler } from '@fastify/type-provider-typebox';
import { type FastifyError, type FastifyServerOptions, fastify } from 'fastify';
import { keepLast } from '../../shared/lib/memoize.ts';
import { readValue } from '../../shared/lib/read-value.ts';
import { keepPortFree } from '../../shared/runtime/keep-port-free.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { Coordination } from '../loop/coordination.ts';
import { addSecurityHeaders, refuseForeignPages } from './browser-security.ts';
import { addressOf, type Recognise } from './callers.ts';
import { addDashboardRoutes, type DashboardFile } from './dashboard-files.ts';
import { completeDocument, documentHead } from './document.ts';
import { answerClientError, requestPath, sendError, sendProblem } from './errors.ts';
import { type Forwarding, forwardRequests } from './group/forward-requests.ts';
import { tellAddresses } from './group/tell-addresses.ts';
import { guardAccess } from './guard-access.ts';
import { readJsonText, shortBytes } from './json-body.ts';
import { limitRequests, limitWarnings, type RequestLimits } from './limit-requests.ts';
import { cacheResponses } from './response-cache.ts';
import { routes } from './route-table.ts';
import { addDocumentRoutes } from './routes/document.ts';
import { addMetricRoutes } from './routes/metrics.ts';
import { takeTurns } from './take-turns.ts';
import type { Access, Api } from './typed-instance.ts';

const mostConnections = 1_000;
/** Time limits in ms: for a request to arrive, between two checks of this, and for idle connections. */
const timeLimits = {
  headersTimeout: 15_000,
  requestTimeout: 30_000,
  connectionsCheckingInterval: 5_000,
  keepAliveTimeout: 55_000,
  connectionTimeout: 60_000,
};

export interface ApiOptions {
  readonly coordination: Coordination;
  readonly log: Log;
  /** API tokens and the audit log. */
  readonly access: Access;
  /** Identifies callers on this socket or port. */
  readonly recognise: Recognise;
  /** Returns the metrics of this process in the Prometheus text format. */
  readonly exposeProcess: () => Promise<string>;
  /** Replaces the default limits. Null disables them, for the unix socket of the coordinator host. */
  readonly limits?: RequestLimits | null;
  /** For HTTPS. Without it, the API uses plain HTTP. */
  readonly certificate?: { readonly certificatePem: string; readonly keyPem: string };
  /** Further settings of TLS. */
  readonly tls?: TlsOptions | undefined;
  /** Names of this host besides its addresses, its host name and the names of reporting servers. */
  readonly hostNames?: readonly string[];
  /** The files of the dashboard. Without them, `/` returns 404. */
  readonly dashboard?: readonly DashboardFile[];
  /** In a group: how requests reach the leader. */
  readonly forwarding?: Forwarding;
  /** Makes it the port between coordinators: clients need a certificate of `ca`, and may name the address of their caller. */
  readonly peers?: { readonly ca: string; readonly serve: (api: Api) => void };
}

/** Returns the API for `coordination`, ready to `inject` or to `listen`. */
export function buildApi({ hostNames = [hostname()], ...options }: ApiOptions): Api {
  const { coordination, log, access, recognise, forwarding, peers } = options;
  const warnOfUnreadable = limitWarnings(log, access.now);
  const httpOptions = {
    // Much larger than a policy. Routes with larger bodies set their own limit.
    bodyLimit: shortBytes,
    ...timeLimits,
    trustProxy: peers !== undefined,
    // A server name can have 253 characters. The default of 100 would cause a 404 for longer ones.
    routerOptions: { maxParamLength: 300 },
    clientErrorHandler: (error, socket) => answerClientError(warnOfUnreadable, error, socket),
    frameworkErrors(error, request, reply) {
      warnOfUnreadable(addressOf(request), error.code, 'refused an invalid path');
      sendError(log, error, request, reply);
    },
  } satisfies FastifyServerOptions;
  const { certificatePem: cert, keyPem: key } = options.certificate ?? {};
  const tls = {
    cert,
    key,
    ...options.tls,
    ...(peers && { ca: peers.ca, requestCert: true, rejectUnauthorized: false }),
  };
  // Both kinds of servers behave the same for request handlers, so they share a type.
  const all =
    cert === undefined
      ? { ...httpOptions, http: timeLimits }
      : { ...httpOptions, https: { ...timeLimits, handshakeTimeout: timeLimits.headersTimeout, ...tls } };
  const api: Api = fastify(all as typeof httpOptions).withTypeProvider<TypeBoxTypeProvider>();

  // Compiled at the first request: most operations are never called on both the socket and the port.
  api.setValidatorCompiler((route) => {
    const validator = keepLast(() => TypeBoxValidatorCompiler(route));
    return (value) => validator()(value);
  });
  api.setSerializerCompiler(() => JSON.stringify);
  api.removeContentTypeParser(['text/plain', 'application/json']);
  parseBodies(api);
  api.setErrorHandler<FastifyError>((error, request, reply) => sendError(log, error, request, reply));
  keepPortFree(api.server, mostConnections);
  // The servers of Node trust only authorities, but `ca` also has the certificates of single members.
  if (peers !== undefined)
    api.server.prependListener('secureConnection', (socket: TLSSocket) => {
      const shown = socket.getPeerX509Certificate()?.toString();
      if (!socket.authorized && !(shown && peers.ca.includes(shown))) socket.destroy();
    });

  addSecurityHeaders(api);
  function* ownNames(): Generator<string> {
    yield* hostNames;
    yield* coordination.current().state.servers.keys();
  }
  if (peers === undefined) refuseForeignPages(api, log, ownNames);
  else peers.serve(api);
  // The body is optional if all its fields are. PUT is excluded: without a body it would reset everything to its default.
  api.addHook('preValidation', (request, _reply, done) => {
    const takesBody = request.method !== 'PUT' && request.routeOptions.schema?.body !== undefined;
    if (request.body === undefined && takesBody) request.body = {};
    done();
  });
  // Values may be written as on the command line and in files: `15%`, `5m` or `GLUSTER1`.
  api.addHook('preValidation', (request, _reply, done) => {
    const { body, querystring, params } = (request.routeOptions.schema ?? {}) as Record<string, object>;
    if (request.routeOptions.config.readBody === undefined) request.body = readValue(body, request.body);
    request.query = readValue(querystring, request.query);
    request.params = readValue(params, request.params);
    done();
  });
  void api.register(swagger, {
    openapi: documentHead,
    transformObject: (made) => completeDocument('openapiObject' in made ? made.openapiObject : {}),
  });
  guardAccess(api, { ...access, recognise, log });
  if (access.group !== undefined) tellAddresses(api, access.group);
  if (forwarding !== undefined) forwardRequests(api, forwarding);
  limitRequests(api, access.now, options.limits);
  takeTurns(api);
  cacheResponses(api, coordination);
  void api.register(async (scope: Api) => {
    answerUnknownPaths(scope, log);
    for (const add of routes) add(scope, coordination, access);
    addDashboardRoutes(scope, options.dashboard ?? []);
    addMetricRoutes(scope, coordination, options.exposeProcess);
    addDocumentRoutes(scope);
  });
  return api;
}

/**
 * Accepts JSON, also for a PATCH (RFC 7396). An empty body is accepted, because many clients send a content type without a body.
 */
function parseBodies(api: Api): void {
  const parse = api.getDefaultJsonParser('error', 'error');
  api.addContentTypeParser<Buffer>(
    ['application/json', 'application/merge-patch+json'],
    { parseAs: 'buffer' },
    (request, body, done) => {
      const { readBody = readJsonText } = request.routeOptions.config;
      if (body.length === 0) return done(null);
      readBody(body, request).then((text) => parse(request, text, done), done);
    },
  );
}

function answerUnknownPaths(scope: Api, log: Log): void {
  scope.setNotFoundHandler((request, reply) => {
    const { method, caller } = request;
    const path = requestPath(request);
    if (typeof caller === 'string')
      log.warn(
        { address: addressOf(request), method, path },
        'request for an unknown path without a valid token',
      );
    sendProblem(request, reply, 'not-found', `unknown operation ${method} ${path}; see /openapi.json`);
  });
}
