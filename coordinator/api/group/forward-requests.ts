// Lets a follower pass requests to the leader, reads too, so callers see their own changes. If no leader answers, the follower answers reads
// from its own state and says so. No request is ever sent twice.
import type { IncomingMessage } from 'node:http';
import { pipeline } from 'node:stream';
import type { FastifyReply, FastifyRequest, preParsingHookHandler } from 'fastify';
import { keepConnection } from '../../../shared/runtime/keep-port-free.ts';
import { sendProblem } from '../errors.ts';
import type { Api } from '../typed-instance.ts';
import { type Entrance, forwardedHeaders } from './forwarded-callers.ts';
import { type GroupEdges, isRead, type LeaderAnswer, type LeaderLink } from './leader-link.ts';

export interface Forwarding extends Pick<GroupEdges, 'leadership'> {
  readonly link: LeaderLink;
  readonly entrance: Entrance;
  readonly exposeProcess: () => Promise<string>;
}

/** These are about this process, or are files of its version. */
const ownOperations = [
  ...['getLiveness', 'getReadiness', 'joinCoordinators'],
  ...['getDashboard', 'getDocument', 'readDocumentation'],
];
/** Reads with a body. The store refuses those that also propose their plan. */
const previews = [
  ...['previewPolicy', 'previewShare', 'previewDisks', 'previewDeclaration', 'readClusterFile'],
  ...['planVolume', 'planServer', 'planRepair'],
];
/** About as long as a takeover takes. */
const retrySeconds = 5;

/** Applies to the routes that are added later. Call it after `guardAccess`. */
export function forwardRequests(api: Api, { leadership, link, entrance, exposeProcess }: Forwarding): void {
  /** Why a change has not reached the leader. */
  const refusals = new WeakMap<FastifyRequest, string>();

  async function forward(request: FastifyRequest, reply: FastifyReply): Promise<void> {
    if (isOwn(request) || leadership.isLeading()) return;
    const answer = await ask(request);
    if (answer.kind === 'answered') {
      const { response, body } = answer;
      const isScrape = operationOf(request) === 'getMetrics' && response.statusCode === 200;
      relay(reply, response, isScrape ? Buffer.from(`${body}${await exposeProcess()}`) : body);
    } else if (isRead(request.method) || isIntactPreview(request)) {
      answerAlone(request, reply);
    } else if (answer.kind === 'unsent') {
      refusals.set(request, answer.why);
    } else {
      const detail = `the change may or may not have been made, because ${answer.why}; before you repeat it, check: mortar journal`;
      sendProblem(request, reply, 'result-unknown', detail);
      await reply;
    }
  }

  async function ask(request: FastifyRequest): Promise<LeaderAnswer> {
    const { method, url: path, raw, routeOptions } = request;
    // The leader refuses it by its announced length. Sending it would break the connection before that answer is read.
    const isTooLarge = Number(raw.headers['content-length']) > routeOptions.bodyLimit;
    // For the same reason, the leader must not close the connection after an early refusal.
    const headers = { ...forwardedHeaders(request, entrance), connection: 'keep-alive' };
    const answer = await link.ask({
      method,
      path,
      headers,
      body: isRead(method) || isTooLarge ? undefined : raw,
    });
    // The rest of a refused body would block the caller's connection.
    if (raw.readableFlowing !== null) raw.unpipe().resume();
    return answer;
  }

  function answerAlone(request: FastifyRequest, reply: FastifyReply): void {
    if (leadership.isLeading()) return;
    void reply.header('x-mortar-no-leader', leadership.group().self);
    if (operationOf(request) !== 'followEvents' || reply.raw.closed) return;
    // The client connects again, and gets the events of the next leader.
    reply.raw.once('close', link.afterChange(() => reply.raw.destroy()).cancel);
  }

  const refuseChange: preParsingHookHandler = (request, reply, _payload, done) => {
    const why = refusals.get(request);
    if (why === undefined) return done();
    void reply.header('retry-after', retrySeconds);
    sendProblem(request, reply, 'no-leader', `nothing was changed, because ${why}; see: mortar status`);
  };

  // Forwarded event streams would keep the API from closing.
  api.addHook('preClose', async () => link.close());
  // Around the check of the role: the leader knows the newest tokens, and a caller without access gets 401 or 403 even without a leader.
  api.addHook('onRoute', (route) => {
    route.preParsing = [forward, route.preParsing ?? [], refuseChange].flat();
  });
}

function operationOf({ routeOptions }: FastifyRequest): string {
  return routeOptions.schema?.operationId ?? '';
}

function isOwn(request: FastifyRequest): boolean {
  const operation = operationOf(request);
  if (operation === 'getMetrics') return (request.query as { cluster?: unknown }).cluster !== undefined;
  return ownOperations.includes(operation);
}

/** A body that has gone to the leader cannot be read again. */
function isIntactPreview(request: FastifyRequest): boolean {
  return previews.includes(operationOf(request)) && request.raw.readableFlowing === null;
}

/** Bypasses the hooks of this API, because the leader has set the headers and written the audit log. */
function relay(reply: FastifyReply, response: IncomingMessage, body: Buffer | null): void {
  const { connection: _, 'keep-alive': __, 'transfer-encoding': ___, ...headers } = response.headers;
  const { raw, request } = reply.hijack();
  const { statusCode = 502 } = response;
  if (body === null) {
    keepConnection(raw);
    // An error on one side closes the other, and the client connects again.
    pipeline(response, raw.writeHead(statusCode, { ...headers, connection: 'close' }), () => {});
  } else {
    const length = request.method === 'HEAD' ? {} : { 'content-length': body.length };
    raw.writeHead(statusCode, { ...headers, ...length }).end(body);
  }
}
