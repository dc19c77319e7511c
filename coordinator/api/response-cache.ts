// Caches responses until the state changes, because dashboards, scripts and monitoring repeat the same requests.
import type { FastifyRequest, onSendHookHandler, preParsingHookHandler } from 'fastify';
import type { Coordination } from '../loop/coordination.ts';
import type { Current } from '../loop/current.ts';
import { isStrict } from './known-names.ts';
import type { Api } from './typed-instance.ts';

declare module 'fastify' {
  interface FastifyRequest {
    /** Where to cache the response. Null if it is not cacheable, or already cached. */
    cacheIn: Map<string, CachedResponse> | null;
  }
  interface FastifyContextConfig {
    /** The response depends only on the URL and the current state, so all callers get the same one. */
    isShared?: true;
  }
}

/** Responses for further URLs are not cached, so clients cannot fill the memory with invented ones. */
const mostCached = 100;

/** Strict clients may get an error for the same URL. */
function keyOf(request: FastifyRequest): string {
  return isStrict(request) ? `strict ${request.url}` : request.url;
}

/** A response as it was sent. */
interface CachedResponse {
  /** Names and values alternate, which is the fastest form for Node. */
  readonly headers: string[];
  /** All callers share this buffer. */
  readonly body: Buffer;
}

/** Caches the responses of routes marked with `isShared` until `coordination` has a newer state. */
export function cacheResponses(api: Api, coordination: Pick<Coordination, 'current'>): void {
  const answers = new WeakMap<Current, Map<string, CachedResponse>>();
  api.decorateRequest('cacheIn', null);
  api.addHook('onRoute', (route) => {
    if (route.config?.isShared !== true || route.method !== 'GET') return;
    // After the caller's role was checked, and before work that is only needed for a new response.
    route.preParsing = [route.preParsing ?? [], answerAgain].flat();
    route.onSend = [route.onSend ?? [], keep].flat();
  });

  const answerAgain: preParsingHookHandler = (request, reply, _payload, done) => {
    const current = coordination.current();
    const cached = answers.get(current) ?? new Map<string, CachedResponse>();
    const known = cached.get(keyOf(request));
    if (known !== undefined) {
      reply.hijack();
      reply.raw.writeHead(200, known.headers).end(known.body);
      return;
    }
    answers.set(current, cached);
    if (cached.size < mostCached) request.cacheIn = cached;
    done();
  };
  const keep: onSendHookHandler = (request, reply, payload, done) => {
    if (reply.statusCode === 200 && request.cacheIn !== null) {
      const body = Buffer.from(payload as string);
      const headers = { ...reply.getHeaders(), 'content-length': body.length };
      request.cacheIn.set(keyOf(request), { headers: Object.entries(headers).flat().map(String), body });
    }
    done();
  };
}
