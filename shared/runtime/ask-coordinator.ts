// Sends join and renewal requests to the coordinator over TLS. The certificate's fingerprint is compared before any data is sent, so a man
// in the middle does not get the token.

import { MortarError } from '../lib/errors.ts';
import { hostInUrl } from '../lib/ip-address.ts';
import { Compile } from '../model/compile.ts';
import {
  Admission,
  Greeting,
  type JoinEndpoint,
  type JoinRequest,
  Refusal,
  type RenewRequest,
} from '../protocol/joining.ts';
import { LeaveAnswer, type LeaveRequest } from '../protocol/leaving.ts';
import { connectSecurely } from './connect-securely.ts';
import { requestOverHttp } from './http-client.ts';
import { readBody } from './read-body.ts';

/** The coordinator responds within milliseconds; after this time it counts as offline. */
const answerLimitMs = 10_000;
const maxAnswerBytes = 256 * 1024;

const validAdmission = Compile(Admission);
const validRefusal = Compile(Refusal);
const validLeaveAnswer = Compile(LeaveAnswer);
const validGreeting = Compile(Greeting);

/** Asks the coordinator at a door to join, or to renew. */
export interface AskCoordinator {
  (door: JoinEndpoint, path: '/join', body: JoinRequest): Promise<Admission>;
  (door: JoinEndpoint, path: '/renew', body: RenewRequest): Promise<Admission>;
}

/**
 * Returns the coordinator's response. Throws MortarError: `order-refused` with the reason if the request is refused, `bad-output` if the
 * server is not the expected coordinator, `command-failed` if there is no response.
 */
export const askCoordinator: AskCoordinator = async (door, path, body) => {
  const answer = await exchange(door, 'POST', path, () => JSON.stringify(body));
  if (validAdmission.Check(answer)) return answer;
  if (validRefusal.Check(answer)) throw new MortarError('order-refused', answer.problem);
  throw noCoordinator(door);
};

/** Asks whether this server is retired, or says that it has stopped. Throws as askCoordinator does. */
export async function askToLeave(door: JoinEndpoint, body: LeaveRequest): Promise<LeaveAnswer> {
  const answer = await exchange(door, 'POST', '/leave', () => JSON.stringify(body));
  if (validLeaveAnswer.Check(answer)) return answer;
  throw validRefusal.Check(answer) ? new MortarError('order-refused', answer.problem) : noCoordinator(door);
}

/** Returns the coordinator's greeting, to test the connection only. Throws as askCoordinator does. */
export async function greetCoordinator(door: JoinEndpoint): Promise<Greeting> {
  const answer = await exchange(door, 'GET', '/', () => '');
  if (validGreeting.Check(answer)) return answer;
  throw noCoordinator(door);
}

/** Returns the JSON of any response. `write` returns the body, given the address of this host in the connection. */
export async function exchange(
  door: JoinEndpoint,
  method: string,
  path: string,
  write: (ownAddress: string) => string,
  limitMs = answerLimitMs,
): Promise<unknown> {
  const signal = AbortSignal.timeout(limitMs);
  try {
    const socket = await connectSecurely({ ...door, signal });
    const body = write(socket.localAddress ?? '');
    const headers = { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) };
    const response = await requestOverHttp(
      { method, path, headers, signal, createConnection: () => socket },
      body,
    );
    const text = readBody(response, maxAnswerBytes, () => new Error('its response is too long'));
    return JSON.parse(await text.finally(() => socket.destroy()));
  } catch (cause) {
    if (cause instanceof MortarError) throw cause;
    throw new MortarError('command-failed', `no response from the coordinator at ${placeOf(door)}`, {
      cause,
    });
  }
}

export function noCoordinator(door: JoinEndpoint): MortarError {
  return new MortarError('bad-output', `${placeOf(door)} is not a coordinator: unexpected response`);
}

function placeOf({ host, port }: JoinEndpoint): string {
  return `${hostInUrl(host)}:${port}`;
}
