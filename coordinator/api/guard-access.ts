// Checks the role of callers and writes the audit log: all changes, and refused requests of known callers. Requests without a valid token
// go to the log of the process instead, so unknown clients cannot fill the disk.

import type { FastifyReply, FastifyRequest, preParsingHookHandler } from 'fastify';
import { assert } from '../../shared/lib/assert.ts';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { type AccessRole, isAllowed } from '../../shared/model/access-roles.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { addressOf, type Caller, type Recognise } from './callers.ts';
import { requestPath } from './errors.ts';
import type { Access, Api } from './typed-instance.ts';

declare module 'fastify' {
  interface FastifyRequest {
    /** The caller, or why the caller is unknown. */
    caller: Caller | string;
    /** Set by handlers of a POST that changed nothing. */
    isQuestion: boolean;
    /** Set by handlers that change settings, for the audit log. */
    changes: readonly string[] | null;
    /** For the audit log: what has failed although the request was accepted. */
    failure: string | null;
    /** Whether the caller still has access. A token may expire or be revoked during a long response. */
    isStillAllowed: () => boolean;
  }
  interface FastifyContextConfig {
    /** The required role. Null if the operation needs no token. */
    neededRole?: AccessRole | null;
  }
}

interface AccessEdges extends Pick<Access, 'audit' | 'now'> {
  readonly recognise: Recognise;
  readonly log: Log;
}

/** Protects every route that is added to `api` after this call. */
export function guardAccess(api: Api, { recognise, audit, log, now }: AccessEdges): void {
  api.decorateRequest('caller', '');
  api.decorateRequest('isQuestion', false);
  api.decorateRequest('changes', null);
  api.decorateRequest('failure', null);
  api.decorateRequest('isStillAllowed', function isStillAllowed(this: FastifyRequest) {
    const { neededRole = 'admin' } = this.routeOptions.config;
    const caller = recognise(this);
    return neededRole === null || (typeof caller !== 'string' && isAllowed(caller.role, neededRole));
  });
  api.addHook('onRoute', (route) => {
    const neededRole = route.config?.neededRole;
    assert(neededRole !== undefined, `${route.url} declares no role`);
    route.schema = { ...route.schema, security: neededRole === null ? [] : [{ token: [neededRole] }] };
    // Before the body is read, and after the rate limit, which also counts the requests refused here.
    if (neededRole !== null) route.preParsing = [guardFor(neededRole, log), route.preParsing ?? []].flat();
  });
  api.addHook('onRequest', (request, _, done) => {
    request.caller = recognise(request);
    done();
  });
  api.addHook('onSend', (request, reply, payload, done) => {
    const { caller, method } = request;
    if (typeof caller === 'string' || caller.isAnonymous === true || !isToBeKept(request, reply))
      return done();
    const { name: who, role, address } = caller;
    const problem = reply.statusCode < 400 ? request.failure : problemIn(payload);
    const operation = request.routeOptions.schema?.operationId ?? null;
    const [path, status] = [requestPath(request), reply.statusCode];
    const changes = request.changes && [...request.changes];
    try {
      audit.append({ at: now(), who, role, address, operation, method, path, status, problem, changes });
    } catch (error) {
      // The change is already saved and in the journal, so the request must still succeed.
      log.error({ who, method, path, status, error: describeError(error) }, 'cannot write the audit log');
    }
    done();
  });
}

/** Refuses callers without the role `neededRole` or a higher one. */
function guardFor(neededRole: AccessRole, log: Log): preParsingHookHandler {
  return (request, _reply, _payload, done) => {
    const { caller, method } = request;
    if (typeof caller !== 'string' && isAllowed(caller.role, neededRole)) return done();
    const [code, reason] =
      typeof caller === 'string'
        ? (['unauthenticated', `${caller}${howToGet(neededRole)}`] as const)
        : (['forbidden', whyForbidden(caller, neededRole)] as const);
    if (typeof caller === 'string' || caller.isAnonymous === true) {
      const address = addressOf(request);
      log.warn(
        { address, method, path: requestPath(request), reason },
        'refused a request without a valid token',
      );
    }
    throw new MortarError(code, reason);
  };
}

/** For requests whose content needs a higher role than their route. Throws MortarError('forbidden'). */
export function requireRole({ caller }: FastifyRequest, neededRole: AccessRole): void {
  assert(typeof caller !== 'string', 'the route has a known caller');
  if (!isAllowed(caller.role, neededRole))
    throw new MortarError('forbidden', whyForbidden(caller, neededRole));
}

function whyForbidden({ name, role, isAnonymous }: Caller, neededRole: AccessRole): string {
  return isAnonymous === true
    ? `this requires a token with the role ${neededRole}${howToGet(neededRole)}`
    : `this requires the role ${neededRole}, but ${name} has the role ${role}`;
}

function howToGet(role: AccessRole): string {
  return `; to create one, run on the coordinator host: mortar token create NAME --role ${role}`;
}

function isToBeKept({ method, isQuestion }: FastifyRequest, { statusCode }: FastifyReply): boolean {
  if (statusCode === 403) return true;
  return !isQuestion && !['GET', 'HEAD', 'OPTIONS'].includes(method);
}

/** Every refusal is a Problem in JSON. */
function problemIn(payload: unknown): string | null {
  const { detail } = typeof payload === 'string' ? JSON.parse(payload) : {};
  return typeof detail === 'string' ? detail : null;
}
