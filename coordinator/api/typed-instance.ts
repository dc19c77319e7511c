// Fastify with TypeBox. The schemas of a route define the types of its handler, and are checked by the same validator as bus messages.
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox';
import type {
  FastifyBaseLogger,
  FastifyContextConfig,
  FastifyInstance,
  FastifyRequest,
  RawReplyDefaultExpression,
  RawRequestDefaultExpression,
  RawServerDefault,
  RouteGenericInterface,
  RouteHandlerMethod,
  RouteOptions,
} from 'fastify';
import { assert } from '../../shared/lib/assert.ts';
import type { AccessRole } from '../../shared/model/access-roles.ts';
import type { ApiPort, CoordinatorGroup } from '../core/cluster/coordinator-group.ts';
import type { GroupRequests } from '../standby/group-requests.ts';
import type { Store } from '../store/open-store.ts';
import { type Caller, describeCaller } from './callers.ts';

export type Api = FastifyInstance<
  RawServerDefault,
  RawRequestDefaultExpression,
  RawReplyDefaultExpression,
  FastifyBaseLogger,
  TypeBoxTypeProvider
>;

declare module 'fastify' {
  interface FastifyContextConfig {
    /** For large bodies, which must not be checked on the main thread. Returns the JSON with its values as the schema has them. */
    readBody?: (body: Uint8Array, request: FastifyRequest) => Promise<string>;
  }
}

/** One operation of the API: its entry in the OpenAPI document, its options and its handler. */
interface Route<Params, Query, Body, Response> extends Pick<FastifyContextConfig, 'isShared' | 'readBody'> {
  readonly operationId: string;
  /** The least role of a caller. Null if it needs no token. */
  readonly role: AccessRole | null;
  readonly summary: string;
  readonly description?: string;
  readonly params?: Params;
  readonly querystring?: Query;
  readonly headers?: object;
  readonly body?: Body;
  /** By status. */
  readonly response: Response;
  readonly bodyLimit?: number;
  readonly exposeHeadRoute?: boolean;
  readonly preValidation?: (request: FastifyRequest) => Promise<void>;
  readonly handler: RouteHandlerMethod<
    RawServerDefault,
    RawRequestDefaultExpression,
    RawReplyDefaultExpression,
    RouteGenericInterface,
    unknown,
    NoInfer<{ params: Params; querystring: Query; body: Body; response: Response }>,
    TypeBoxTypeProvider
  >;
}

type Method = 'get' | 'post' | 'put' | 'patch' | 'delete';
type AddRoute<M extends Method> = <Url extends string, Params, Query, Body, Response>(
  url: Url,
  route: Route<Params, Query, Body, Response>,
) => NoInfer<{ method: Uppercase<M>; url: Url; body: Body | undefined; response: Response }>;

/** Returns the functions that add routes to `api`, in the section `tag` of the OpenAPI document. */
export function routesOf(api: Api, tag: string): { [M in Method]: AddRoute<M> } {
  function adding<M extends Method>(verb: M): AddRoute<M> {
    const method = verb.toUpperCase() as Uppercase<M>;
    return (
      url,
      { role, isShared, readBody, bodyLimit, exposeHeadRoute, preValidation, handler, ...schema },
    ) => {
      const options = {
        bodyLimit,
        exposeHeadRoute,
        preValidation,
        handler,
        config: { isShared, readBody, neededRole: role },
      };
      api.route({ ...options, method, url, schema: { ...schema, tags: [tag] } } as RouteOptions);
      return { method, url, body: schema.body, response: schema.response };
    };
  }
  return {
    get: adding('get'),
    post: adding('post'),
    put: adding('put'),
    patch: adding('patch'),
    delete: adding('delete'),
  };
}

/** What the API needs besides the coordination: tokens, the audit log, the time and its own port. */
export interface Access extends Pick<Store, 'tokens' | 'audit'> {
  /** Missing where no process can restart, as in benches. */
  readonly groupRequests?: GroupRequests | undefined;
  /** ms since 1970. */
  readonly now: () => number;
  readonly port: ApiPort;
  /** Hides secrets in versions. It stays the same after a restart, and in a group. Missing in benches. */
  readonly salt?: string;
  /** Missing for a single coordinator. */
  readonly group?: () => CoordinatorGroup;
  /** In a group: why requests do not reach a leader now; empty if they do. */
  readonly whyLeaderless?: () => Promise<string[]>;
}

/** Returns the caller of an admitted request. */
export function callerOf({ caller }: FastifyRequest): Caller {
  assert(typeof caller !== 'string', 'a request was let through without a caller');
  return caller;
}

/** Returns the name of the caller for the journal. */
export function askerOf(request: FastifyRequest): string {
  return describeCaller(callerOf(request));
}
