// Sends notifications as HTTP requests, signed as in the Standard Webhooks specification. Receivers can verify them with any library for
// it, and detect a repeated one by its ID.
import { createHmac } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { version } from '../../shared/lib/version.ts';
import type { Notification } from '../../shared/model/findings/notification.ts';
import { sendRequest } from '../outbound/send-request.ts';
import { chatMessageFor } from './chat-message.ts';
import type { Target } from './delivery-queue.ts';
import type { WebhookConfig } from './notify-config.ts';
import { readSecret } from './read-secret.ts';
import { webhookRefusal } from './webhook-refusal.ts';

/**
 * Returns the target called `name`. `page` is the URL of the dashboard, for links. `timeoutMs` is the time limit for the response. Throws
 * MortarError('bad-config') if the URL is invalid.
 */
export function createWebhook(
  name: string,
  config: WebhookConfig & { readonly secret?: string },
  page: string | null,
  timeoutMs = 10_000,
): Target {
  const { url, secret, secret_file, format, severity, events, codes } = config;
  const place = URL.parse(url);
  if (place === null) {
    const problem = 'is not a valid webhook address: check its host and port';
    throw new MortarError('bad-config', `notify.webhooks.${name}.url ${problem}`);
  }
  const write = format === 'data' ? dataOf : chatMessageFor(format, place);
  return {
    name,
    // Only the origin is shown: for many services, the rest of the URL is the only secret.
    address: place.origin,
    wanted: { severity, events, codes, isForPeople: format !== 'data' },
    async deliver(notification) {
      const body = JSON.stringify(write(notification, page));
      const timestamp = Math.floor(Date.now() / 1000);
      const key = secret_file === undefined ? keyIn(secret) : await readKey(secret_file);
      const headers = {
        'content-type': 'application/json',
        'user-agent': `mortar/${version}`,
        'webhook-id': notification.id,
        'webhook-timestamp': String(timestamp),
        ...(key !== null && {
          'webhook-signature': sign(`${notification.id}.${timestamp}.${body}`, key),
        }),
      };
      const signal = AbortSignal.timeout(timeoutMs);
      try {
        const response = await sendRequest({ url: place, method: 'POST', headers, body, signal });
        const { statusCode: status = 0 } = response;
        if (status >= 200 && status < 300) {
          // The receiver has the notification, even if the rest of its response is cut off.
          response.destroy();
          return null;
        }
        const retryAfter = response.headers['retry-after'] ?? null;
        const answer = { status, retryAfter, text: await beginningOf(response) };
        throw webhookRefusal(answer, place, Date.now());
      } catch (error) {
        if (signal.aborted)
          throw new MortarError('command-timed-out', `did not answer within ${timeoutMs / 1000}s`);
        if (error instanceof MortarError) throw error;
        throw new MortarError('command-failed', `cannot be reached: ${describeError(error)}`);
      }
    },
  };
}

function dataOf(notification: Notification) {
  return {
    type: 'mortar.notification',
    timestamp: new Date(notification.at).toISOString(),
    data: notification,
  };
}

function sign(content: string, key: Buffer): string {
  return `v1,${createHmac('sha256', key).update(content).digest('base64')}`;
}

async function readKey(path: string): Promise<Buffer> {
  const key = keyIn(await readSecret(path));
  if (key !== null) return key;
  const advice = 'make one with: openssl rand -base64 32';
  throw new MortarError('bad-config', `the secret in ${path} is not 24 bytes or more in base64; ${advice}`);
}

/** Returns null for a missing or invalid secret. */
function keyIn(secret = ''): Buffer | null {
  const text = secret.replace(/^whsec_/, '');
  const key = Buffer.from(text, 'base64');
  return /^[A-Za-z0-9+/]+=*$/.test(text) && key.length >= 24 ? key : null;
}

async function beginningOf(response: IncomingMessage): Promise<string> {
  for await (const chunk of response) return String(chunk);
  return '';
}
