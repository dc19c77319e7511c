// Errors as application/problem+json (RFC 9457). The table maps every ErrorCode to a status; the compiler reports a missing one. Details of
// internal errors go to the log, not to the caller.
import { STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import type { FastifyError, FastifyReply, FastifyRequest } from 'fastify';
import { type Static, Type } from 'typebox';
import { Settings } from 'typebox/system';
import { formatBytes } from '../../shared/lib/bytes.ts';
import { describeError, type ErrorCode, errorCodes, MortarError } from '../../shared/lib/errors.ts';
import { type InvalidPlace, invalidPlaces } from '../../shared/lib/invalid-places.ts';
import { pathOf, valueAt } from '../../shared/lib/json-pointer.ts';
import { describeAllowed, schemaAt } from '../../shared/lib/schema-shape.ts';
import { OneOf } from '../../shared/model/schema.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { WarnOfUnreadable } from './limit-requests.ts';

// TypeBox stops after eight errors by default, and each allowed value of an enumeration counts as one.
Settings.Set({ maxErrors: 100 });

export const problemTable = {
  'bad-config': { status: 500, title: 'Invalid configuration' },
  'bad-input': { status: 400, title: 'Invalid request' },
  'bad-message': { status: 502, title: 'Invalid message' },
  'bad-output': { status: 502, title: 'Unexpected output of a program' },
  'bus-unavailable': { status: 503, title: 'Bus unavailable' },
  'bad-peer-files': { status: 502, title: 'Peer files are damaged' },
  'command-failed': { status: 502, title: 'Command failed' },
  'command-timed-out': { status: 504, title: 'Command timed out' },
  conflict: { status: 409, title: 'Conflict with the current state' },
  forbidden: { status: 403, title: 'Role not sufficient' },
  'gluster-busy': { status: 503, title: 'Gluster is busy' },
  'gluster-refused': { status: 502, title: 'Refused by Gluster' },
  internal: { status: 500, title: 'Internal error' },
  'not-found': { status: 404, title: 'Not found' },
  'never-started': { status: 503, title: 'Program never started' },
  'not-installed': { status: 503, title: 'Program not installed' },
  'order-refused': { status: 502, title: 'Order refused by the server' },
  'output-too-large': { status: 502, title: 'Output too large' },
  'privileged-unavailable': { status: 503, title: 'Privileged process unavailable' },
  'rate-limited': { status: 429, title: 'Too many requests' },
  'no-leader': { status: 503, title: 'No leader' },
  'result-unknown': { status: 504, title: 'Result unknown' },
  'store-unavailable': { status: 503, title: 'Store unavailable' },
  'too-large': { status: 413, title: 'Request too large' },
  unauthenticated: { status: 401, title: 'Authentication required' },
  unsupported: { status: 415, title: 'Unsupported content type' },
} as const satisfies Record<ErrorCode, { status: number; title: string }>;

export const Problem = Type.Object({
  type: Type.String(),
  title: Type.String(),
  status: Type.Integer(),
  detail: Type.String(),
  /** A stable code for programs. */
  code: OneOf(errorCodes),
  /** The path of the request. */
  instance: Type.Optional(Type.String()),
  /** All problems of the request, each with a JSON pointer to its place. */
  errors: Type.Optional(Type.Array(Type.Object({ pointer: Type.String(), detail: Type.String() }))),
  /** Why the request is not possible, one sentence each. */
  reasons: Type.Optional(Type.Array(Type.String())),
});
export type Problem = Static<typeof Problem>;

type Extensions = Pick<Problem, 'errors' | 'reasons'>;
export type Described = Pick<Problem, 'code' | 'detail'> & Extensions;

/** Time limit for a client to read the last response on a connection. */
const closingMs = 1_000;

/** Sends `error` as a problem. Internal errors are logged with all their causes. */
export function sendError(log: Log, error: FastifyError, request: FastifyRequest, reply: FastifyReply): void {
  const { code, detail, ...extensions } = describe(error, request);
  const { status } = problemTable[code];
  if (status >= 500) {
    const { method, url } = request;
    log.error({ method, url, code, error: describeError(error), stack: error.stack }, 'request failed');
  }
  sendProblem(request, reply, code, detail, extensions);
}

/** Sends a problem with the status of its code. */
export function sendProblem(
  request: FastifyRequest,
  reply: FastifyReply,
  code: ErrorCode,
  detail: string,
  extensions: Extensions = {},
): void {
  const problem: Problem = { ...problemOf(code, detail), instance: requestPath(request), ...extensions };
  // HTTP requires this header for a 401.
  if (code === 'unauthenticated') void reply.header('www-authenticate', 'Bearer');
  void reply.code(problem.status).type('application/problem+json').send(JSON.stringify(problem));
}

function problemOf(code: ErrorCode, detail: string): Problem {
  const { status, title } = problemTable[code];
  return { type: `urn:mortar:error:${code}`, title, status, detail, code };
}

/** Returns the URL of a request without its query. */
export function requestPath({ url }: FastifyRequest): string {
  return url.split('?', 1)[0] ?? '';
}

/** Responds to invalid HTTP on the raw socket, and closes it. */
export function answerClientError(
  warn: WarnOfUnreadable,
  error: Error & { code?: string },
  socket: Socket,
): void {
  if (!socket.writable || error.code === 'ECONNRESET') return void socket.destroy(error);
  const isLate = error.code === 'ERR_HTTP_REQUEST_TIMEOUT';
  warn(socket.remoteAddress, error.code, isLate ? 'request timed out' : 'refused an invalid HTTP request');
  const code = error.code === 'HPE_HEADER_OVERFLOW' ? 'too-large' : 'bad-input';
  const status = isLate ? 408 : problemTable[code].status;
  const detail = isLate ? 'the request did not arrive in time' : 'invalid HTTP request';
  const body = JSON.stringify({ ...problemOf(code, detail), status });
  const head = [
    `HTTP/1.1 ${status} ${STATUS_CODES[status]}`,
    'content-type: application/problem+json; charset=utf-8',
    `content-length: ${Buffer.byteLength(body)}`,
    'connection: close',
  ];
  socket.end(`${head.join('\r\n')}\r\n\r\n${body}`);
  // A client that does not read the response must not keep the connection open.
  setTimeout(() => socket.destroy(), closingMs).unref();
}

/** A problem that is already described, as an error for `sendError`. */
export class DescribedError extends MortarError {
  readonly described: Described;

  constructor(described: Described) {
    super(described.code, described.detail);
    this.described = described;
  }
}

/** A refusal of the core. */
export class RefusedError extends DescribedError {
  constructor({ code, reasons }: { readonly code: ErrorCode; readonly reasons: readonly string[] }) {
    // The first sentence often ends with the second.
    const detail = reasons.filter((reason, index) => !reasons[index - 1]?.endsWith(reason)).join(' ');
    super({ code, detail, reasons: [...reasons] });
  }
}

function describe(error: FastifyError, request: FastifyRequest): Described {
  if (error instanceof DescribedError) return error.described;
  if (error instanceof MortarError) return { code: error.code, detail: error.message };
  if (error.validation !== undefined) return describeValidation(error, request);
  if (error.code === 'FST_ERR_CTP_BODY_TOO_LARGE')
    return {
      code: 'too-large',
      detail: `the body has more than ${formatBytes(request.routeOptions.bodyLimit)}`,
    };
  if (error.code === 'FST_ERR_CTP_INVALID_MEDIA_TYPE') {
    return { code: 'unsupported', detail: 'a body must be JSON, with content-type application/json' };
  }
  const isCallersFault = error.statusCode !== undefined && error.statusCode >= 400 && error.statusCode < 500;
  if (isCallersFault) return { code: 'bad-input', detail: error.message };
  return {
    code: 'internal',
    detail: 'internal error; for details: journalctl -u mortar-coordinator',
  };
}

function describeValidation(error: FastifyError, request: FastifyRequest): Described {
  const part = error.validationContext ?? 'body';
  const { schema = {} } = request.routeOptions;
  const [wrong] = error.validation ?? [];
  // For a mistyped name, the pattern of valid names is less helpful than saying that it does not exist.
  if (part === 'params' && wrong?.keyword === 'pattern') {
    const name = JSON.stringify(valueAt(request.params, pathOf(wrong.instancePath)));
    const what = wrong.instancePath === '/id' ? 'ID' : 'name';
    const errors = [{ pointer: wrong.instancePath, detail: `invalid ${what}` }];
    const expected = schemaAt(schema.params as object, pathOf(wrong.instancePath));
    const hint = expected?.['x-kind'] === undefined ? '' : `: expected ${describeAllowed(expected, false)}`;
    return { code: 'bad-input', detail: `invalid ${what} ${name}${hint}`, errors };
  }
  const [allowed, value] = {
    body: [schema.body, request.body],
    querystring: [schema.querystring, request.query],
    params: [schema.params, request.params],
    headers: [schema.headers, request.headers],
  }[part] ?? [undefined, undefined];
  return describePlaces(invalidPlaces(allowed ?? {}, error.validation ?? [], value), part);
}

/** `part` is the part of the request that has these `errors`. */
export function describePlaces(errors: InvalidPlace[], part: string): Described {
  const detail = errors
    .map(({ pointer, detail }) => `${nameOf(pointer) || `the ${part}`} ${detail}`)
    .join('; ');
  return { code: 'bad-input', detail, errors };
}

/** Returns the setting that users know: a list is typed as one value, and the message quotes the wrong item. */
function nameOf(pointer: string): string {
  return pathOf(pointer)
    .join('.')
    .replace(/\.\d+$/, '');
}
