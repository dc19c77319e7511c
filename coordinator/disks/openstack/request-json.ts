// One HTTP request with JSON in both directions. The time and the size of the response are limited.

import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { jsonIn } from '../../../shared/lib/json-in.ts';
import { readBody } from '../../../shared/runtime/read-body.ts';
import { sendRequest, type TlsFiles } from '../../outbound/send-request.ts';

export interface JsonRequest {
  readonly method: 'GET' | 'POST' | 'DELETE';
  readonly url: URL;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  readonly tls: TlsFiles;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

export interface JsonResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** Null if it is not JSON, as for the error page of a proxy. */
  readonly body: unknown;
}

/** A page of 1,000 volumes has 2 MB. */
const maxResponseBytes = 16 * 1024 ** 2;

/**
 * Returns the response, whatever its status is. Throws MortarError: `command-timed-out` if the request may succeed later, `output-too-large`
 * for an endless response, `command-failed` if the certificate is not trusted.
 */
export async function requestJson(request: JsonRequest): Promise<JsonResponse> {
  const { url, method, timeoutMs } = request;
  const limit = AbortSignal.timeout(timeoutMs);
  const signal = AbortSignal.any([limit, request.signal]);
  const place = `${method} ${url.origin}${url.pathname}`;
  try {
    const response = await send(request, signal);
    const sentence = `${place} returned more than ${formatBytes(maxResponseBytes)}`;
    const text = await readBody(
      response,
      maxResponseBytes,
      () => new MortarError('output-too-large', sentence),
    );
    return { status: response.statusCode ?? 0, headers: response.headers, body: jsonIn(text) ?? null };
  } catch (cause) {
    if (cause instanceof MortarError) throw cause;
    if (limit.aborted) {
      const sentence = `${place} was not answered within ${formatDuration(timeoutMs)}`;
      throw new MortarError('command-timed-out', sentence);
    }
    const code = systemCodeOf(cause) ?? '';
    if (/ALERT_.*(CERTIFICATE|UNKNOWN_CA|HANDSHAKE_FAILURE)/.test(code)) {
      const advice = 'if it requires a client certificate, check cert and key in clouds.yaml';
      throw new MortarError('command-failed', `${url.origin} refused the connection; ${advice}`, { cause });
    }
    if (/CERT|SIGNATURE|ISSUER|ALTNAME/.test(code)) {
      const advice = 'set cacert in clouds.yaml to the certificate of its CA (insecure has no effect)';
      throw new MortarError('command-failed', `${url.origin} is not trusted; ${advice}`, { cause });
    }
    throw new MortarError('command-timed-out', `${place} failed`, { cause });
  }
}

function send(
  { url, method, headers, body, tls }: JsonRequest,
  signal: AbortSignal,
): Promise<IncomingMessage> {
  const text = body === undefined ? '' : JSON.stringify(body);
  const types = { accept: 'application/json', ...(text !== '' && { 'content-type': 'application/json' }) };
  return sendRequest({ url, method, headers: { ...types, ...headers }, body: text, tls, signal });
}
