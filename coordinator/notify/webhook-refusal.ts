// Reads the response of a webhook that has not taken a notification, PURE. Responses often repeat the URL, which is the secret.
import querystring from 'node:querystring';
import { Refusal, type Retry } from './refusal.ts';

interface Answer {
  readonly status: number;
  /** The header Retry-After: seconds, or a date. */
  readonly retryAfter: string | null;
  /** The beginning of the body. */
  readonly text: string;
}

/** Longer error responses add no useful information. */
const maxAnswerLength = 200;

export function webhookRefusal(answer: Answer, url: URL, now: number): Refusal {
  const said = hideSecrets(answer.text, url)
    .slice(0, maxAnswerLength)
    .replace(/[^\x20-\x7e\u00a0-\uffff]+/g, ' ')
    .trim();
  return new Refusal(`answered with status ${answer.status}${said && `: ${said}`}`, retryOf(answer, now));
}

function retryOf({ status, retryAfter }: Answer, now: number): Retry {
  const asked = retryAfter ?? '';
  const pauseMs = /^[\d.]+$/.test(asked) ? Number(asked) * 1000 : Date.parse(asked) - now;
  if (pauseMs > 0) return { pauseMs };
  return status === 429 || retryAfter !== null ? { pauseMs: null } : {};
}

/** Escapes of JSON stand apart, so that they do not disguise the word after them. */
const words = /\\u[\da-f]{4}|[\p{L}\p{N}]+/giu;
/** What services have in the URLs of all their users. */
const publicWord =
  /^(api|v\d+|(web)?hooks?|incoming|services|slack|workflows|triggers|manual|paths|invoke|run|spaces|messages|channels?)$/;
/** Shorter words are within others by chance. */
const tellingLength = 6;

/** Compares word by word, because the response may have the URL in another encoding, or only a part of it. */
function hideSecrets(text: string, { pathname, searchParams }: URL): string {
  const parts = [querystring.unescape(pathname), ...[...searchParams].map(([name, value]) => value || name)];
  const secrets = (parts.join(' ').toLowerCase().match(words) ?? []).filter((word) => !publicWord.test(word));
  const isWithin = (part: string, whole: string): boolean =>
    part.length < tellingLength ? part === whole : whole.includes(part);
  const isSecret = (word: string): boolean =>
    secrets.some((secret) => isWithin(secret, word) || isWithin(word, secret));
  return querystring.unescape(text).replace(words, (word) => (isSecret(word.toLowerCase()) ? '…' : word));
}
