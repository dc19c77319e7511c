// The HTTPS port for joining servers and for members that renew their credentials, because neither may have access to the bus yet. It
// also answers a greeting, and new or removed coordinators, and offers the agent's packages. Callers with too many refused
// requests are blocked for a while.

import { open } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import { pipeline } from 'node:stream/promises';
import { AssertionError } from '../../shared/lib/assert.ts';
import { describeError, errorCodeOf, MortarError, systemCodeOf } from '../../shared/lib/errors.ts';
import { hostInUrl } from '../../shared/lib/ip-address.ts';
import { callerNetwork } from '../../shared/lib/ip-network.ts';
import { createMinuteCounts } from '../../shared/lib/minute-counts.ts';
import { agentArchive, type Greeting, JoinRequest, RenewRequest } from '../../shared/protocol/joining.ts';
import { LeaveRequest } from '../../shared/protocol/leaving.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import { unlessMissing } from '../../shared/runtime/files.ts';
import { keepPortFree } from '../../shared/runtime/keep-port-free.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { readBody } from '../../shared/runtime/read-body.ts';
import type { Membership } from '../loop/membership.ts';
import type { Certificate } from '../trust/certificate.ts';
import { type Questions, question } from '../trust/join-questions.ts';

const maxBodyBytes = 16 * 1024;
/** Each connection is open for a few ms; a whole cluster can join at once. */
const mostConnections = 500;
const requestLimitMs = 10_000;
/** Per minute and network. Successful joins do not count, however many come from one network. */
const mostRefusals = 20;

export interface JoinServerOptions {
  /** Undefined for all addresses of both families. */
  host: string | undefined;
  port: number;
  certificate: Pick<Certificate, 'certificatePem' | 'keyPem'>;
  membership: Pick<Membership, 'join' | 'renew' | 'leave'>;
  /** The questions of other coordinators. */
  groupQuestions?: Questions;
  archivePath?: string;
  clock: Clock;
  log: Log;
}

/** Listens on `host` and `port` until the returned function is called. Throws MortarError('conflict') if the port cannot be opened. */
export async function serveJoins(options: JoinServerOptions): Promise<() => Promise<void>> {
  const { host, port, certificate, membership, archivePath = agentArchive.path, clock, log } = options;
  const refusals = createMinuteCounts();
  const questions: Questions = {
    ...options.groupQuestions,
    '/join': question(JoinRequest, membership.join),
    '/renew': question(RenewRequest, membership.renew),
    '/leave': question(LeaveRequest, membership.leave),
  };

  const greeting = (): Greeting => ({ at: Math.round(clock.now()) });

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const address = request.socket.remoteAddress ?? '';
    const ask = request.method === 'POST' ? questions[request.url ?? ''] : undefined;
    const caller = callerNetwork(address);
    if (refusals.timesOf(caller, clock.now()) >= mostRefusals)
      return say(response, 429, { problem: 'too many refusals; wait a minute' });
    if (request.method === 'GET' && request.url === '/') return say(response, 200, greeting());
    try {
      if (request.method === 'GET' && request.url === agentArchive.url)
        return await sendArchive(archivePath, clock.now(), response);
      if (ask === undefined) throw new MortarError('not-found', 'there is no such question');
      const tooLarge = () => new MortarError('too-large', 'the question is too long');
      say(response, 200, await ask(await readBody(request, maxBodyBytes, tooLarge)));
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      if (errorCodeOf(error) === 'no-leader') return say(response, 503, { problem: describeError(error) });
      // A known key guesses nothing, and its agent keeps asking. It must not block the others in its network.
      if (errorCodeOf(error) === 'forbidden') return say(response, 403, { problem: describeError(error) });
      refusals.add(caller, clock.now());
      const problem = describeError(error);
      log.warn({ address, problem }, 'a server was refused');
      const isTold = errorCodeOf(error) !== 'internal' && errorCodeOf(error) !== 'store-unavailable';
      say(response, isTold ? 403 : 500, {
        problem: isTold ? problem : 'the log of the coordinator says more',
      });
    }
  }

  const server = createServer(
    {
      cert: certificate.certificatePem,
      key: certificate.keyPem,
      minVersion: 'TLSv1.3',
      requestTimeout: requestLimitMs,
      headersTimeout: requestLimitMs,
      handshakeTimeout: requestLimitMs,
    },
    (request, response) => void answer(request, response),
  );
  keepPortFree(server, mostConnections);
  await new Promise<void>((resolve, reject) => {
    server.once('error', (cause) => reject(whyNot(cause, `${hostInUrl(host ?? '::')}:${port}`)));
    server.listen(port, host, resolve);
  });
  return () =>
    new Promise((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
}

async function sendArchive(path: string, now: number, response: ServerResponse): Promise<void> {
  await using file = await unlessMissing(open(path));
  if (file === null || Math.abs(now - (await file.stat()).mtimeMs) > agentArchive.offerSeconds * 1_000)
    throw new MortarError('not-found', 'no packages are offered now: repeat mortar server install --print');
  response.writeHead(200, { 'content-type': 'application/x-tar', connection: 'close' });
  // A caller that stops reading must not keep its connection.
  response.setTimeout(requestLimitMs);
  await pipeline(file.createReadStream(), response).catch(() => response.destroy());
}

function say(response: ServerResponse, status: number, body: object): void {
  response.writeHead(status, { 'content-type': 'application/json', connection: 'close' });
  response.end(JSON.stringify(body));
}

function whyNot(cause: Error, place: string): MortarError {
  const reason = systemCodeOf(cause) === 'EADDRINUSE' ? 'another program listens there' : cause.message;
  const sentence = `servers cannot join on ${place}: ${reason}; change the port under [join], or host under [nats], in the configuration`;
  return new MortarError('conflict', sentence, { cause });
}
