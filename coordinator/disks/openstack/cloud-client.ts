// Calls Cinder and Nova with a token of Keystone. It renews an expired token once, waits as long as a busy service asks for, and keeps
// passwords and tokens out of errors.
import { formatDuration } from '../../../shared/lib/duration.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { version } from '../../../shared/lib/version.ts';
import { type Clock, wait } from '../../../shared/runtime/clock.ts';
import type { Cloud } from './clouds-file.ts';
import type { Service } from './find-endpoint.ts';
import { type JsonRequest, type JsonResponse, requestJson } from './request-json.ts';
import { openSession, type Session } from './session.ts';

export interface Call {
  readonly method: JsonRequest['method'];
  /** Below the address of the service, with its query. */
  readonly path: string;
  readonly body?: unknown;
  /** Returns null for a response with status 404. */
  readonly mayBeMissing?: boolean;
}

/** For the requests of one piece of work, which have a time limit together. */
export interface CloudClient {
  /** By `clock.elapsed()`. */
  readonly endsAt: number;
  /** Returns the body of a successful response. Throws as the calls of a DiskProvider do. */
  call(service: Service, call: Call): Promise<unknown>;
}

export interface CloudConnection {
  begin(): CloudClient;
  /** Ends all requests in progress. */
  stop(): void;
}

/** Pike, of 2017: the first version that enlarges volumes in use. */
const volumeVersion = 'volume 3.42';
/** For a busy service that does not say how long to wait. */
const usualWaitMs = 5_000;
const longestWaitMs = 60 * minuteMs;
const mostAttempts = 4;
const longestRequestMs = 30_000;
/** Of the reason in an error. */
const mostChars = 500;

/** `readCloud` is called for each login, so a changed password needs no restart. */
export function connectCloud({
  readCloud,
  clock,
  limitMs,
}: {
  readCloud: () => Promise<Cloud>;
  clock: Clock;
  /** For the work that `begin` begins. */
  limitMs: number;
}): CloudConnection {
  const stopping = new AbortController();
  const { signal } = stopping;
  let login: Promise<{ cloud: Cloud; session: Session }> | null = null;
  /** By `clock.elapsed()`. */
  let notBefore = 0;

  async function logIn(endsAt: number) {
    const cloud = await readCloud();
    const url = new URL(`${cloud.authUrl}/auth/tokens`);
    const response = await send({ method: 'POST', url, body: { auth: cloud.auth }, tls: cloud.tls }, endsAt);
    if (response.status === 201) return { cloud, session: openSession(response, cloud) };
    const { code, message } = refusal('Keystone (login)', response, [cloud.secret]);
    const sent = [400, 401].includes(response.status)
      ? [`Mortar sent ${cloud.account}`, ...cloud.ignored]
      : [];
    throw new MortarError(code, [message.replace(/\.$/, ''), ...sent].join('; '));
  }

  /** Repeats a request only if the service has certainly not acted on the previous one. */
  async function send(
    request: Omit<JsonRequest, 'timeoutMs' | 'signal'>,
    endsAt: number,
  ): Promise<JsonResponse> {
    for (let attempt = 1; ; attempt += 1) {
      const restMs = notBefore - clock.elapsed();
      if (notBefore >= endsAt) {
        const sentence = `${request.url.origin} is busy and accepts requests again in ${formatDuration(restMs)}`;
        throw new MortarError('command-timed-out', sentence);
      }
      if (restMs > 0) await wait(clock, restMs);
      const headers = { 'user-agent': `mortar/${version}`, ...request.headers };
      const leftMs = Math.max(1, Math.ceil(endsAt - clock.elapsed()));
      const timeoutMs = Math.min(longestRequestMs, leftMs);
      const response = await requestJson({ ...request, headers, signal, timeoutMs });
      const waitMs = waitOf(response, clock.now());
      if (waitMs === null) return response;
      notBefore = clock.elapsed() + waitMs;
      const isSafe = request.method === 'GET' || response.status < 500;
      if (!isSafe || attempt === mostAttempts) return response;
    }
  }

  async function call(
    service: Service,
    { method, path, body, mayBeMissing = false }: Call,
    endsAt: number,
  ): Promise<unknown> {
    for (let isRenewed = false; ; isRenewed = true) {
      login ??= logIn(endsAt);
      const current = login;
      const { cloud, session } = await current.catch((error: unknown) => {
        if (login === current) login = null;
        throw error;
      });
      const secrets = [cloud.secret, session.token];
      const headers = {
        'x-auth-token': session.token,
        ...(service === 'Cinder' && { 'openstack-api-version': volumeVersion }),
      };
      const address = await session.addressOf(service, async (root) => {
        const answer = await send({ method: 'GET', url: new URL(root), headers, tls: cloud.tls }, endsAt);
        if (isTemporary(answer.status)) throw refusal(`${service} (versions)`, answer, secrets);
        return answer.body;
      });
      const url = new URL(`${address}${path}`);
      const response = await send({ method, url, headers, body, tls: cloud.tls }, endsAt);
      if (response.status === 401 && login === current) login = null;
      if (response.status === 401 && !isRenewed) continue;
      if (response.status === 404 && mayBeMissing) return null;
      if (response.status >= 200 && response.status < 300) return response.body;
      throw refusal(`${service} (${method} ${path.replace(/\?.*/, '')})`, response, secrets);
    }
  }

  return {
    begin() {
      const endsAt = clock.elapsed() + limitMs;
      return { endsAt, call: (service, wanted) => call(service, wanted, endsAt) };
    },
    stop: () => stopping.abort(new MortarError('command-failed', 'the coordinator was stopped')),
  };
}

/** Nova answers with 409 while a server is migrated or resized. 501 stands for a feature that the cloud lacks. */
function isTemporary(status: number): boolean {
  return [408, 409, 429].includes(status) || (status >= 500 && status !== 501);
}

/** How long to wait before the next request, or null. Cinder reports an exceeded quota with status 413 too, without a time to wait. */
function waitOf({ status, headers }: JsonResponse, now: number): number | null {
  const text = headers['retry-after'];
  const date = Date.parse(text ?? '');
  const ms = /^\d+$/.test(text ?? '') ? Number(text) * 1000 : date - now;
  const isBusy = isTemporary(status) || (status === 413 && ms > 0);
  if (!isBusy) return null;
  return Math.min(longestWaitMs, Number.isNaN(ms) ? usualWaitMs : Math.max(0, ms));
}

function refusal(what: string, { status, body }: JsonResponse, secrets: readonly string[]): MortarError {
  const message = messageIn(body);
  // Some proxies repeat the request in their error page. A shortened secret would no longer be found.
  const isSecret = secrets.some((secret) => message.includes(secret));
  const words = isSecret ? '' : message.replace(/\s+/g, ' ').trim().slice(0, mostChars);
  const sentence = `${what} answered with status ${status}${words && `: ${words}`}`;
  return new MortarError(isTemporary(status) ? 'command-timed-out' : 'command-failed', sentence);
}

/** Errors have the form {"overLimit": {"code": 413, "message": "…"}}, with one key for each kind. */
function messageIn(body: unknown): string {
  const [inner] = typeof body === 'object' && body !== null ? Object.values(body) : [];
  const message = (inner as { message?: unknown } | null | undefined)?.message;
  return typeof message === 'string' ? message : '';
}
