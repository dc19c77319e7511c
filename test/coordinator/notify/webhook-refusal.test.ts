// What Mortar takes from the error response of a webhook.
import { expect, test } from 'vitest';
import { webhookRefusal } from '../../../coordinator/notify/webhook-refusal.ts';

test.each([
  ['/hooks/k4xg', 'Incoming webhooks are disabled', 'Incoming webhooks are disabled'],
  ['/a?token=k4xg', 'invalid token k4xg', 'invalid token …'],
  ['/hooks/k4xg', 'see %2Fhooks%2FK4XG or \\u002fk4xg', 'see /hooks/… or \\u002f…'],
  ['/in?sig=ab%2Bcd&bare', 'wrong: ab+cd, ab%2Bcd, bare', 'wrong: …+…, …+…, …'],
  ['/hooks/abcdef0123456789', 'no abcdef012, no idabcdef0123456789', 'no …, no …'],
  ['/100%', '50% done', '50% done'],
])('at %s, only the secret in "%s" is hidden', (path, text, shown) => {
  const refusal = webhookRefusal(
    { status: 400, retryAfter: null, text },
    new URL(path, 'https://a.example'),
    0,
  );
  expect(refusal.message).toBe(`answered with status 400: ${shown}`);
});

test.each([
  [429, '1.5', { pauseMs: 1_500 }],
  [503, 'Thu, 01 Jan 1970 00:02:00 GMT', { pauseMs: 119_000 }],
  [503, 'soon', { pauseMs: null }],
  [429, null, { pauseMs: null }],
  [500, null, {}],
])('status %i with Retry-After %s asks for %j', (status, retryAfter, retry) => {
  expect(webhookRefusal({ status, retryAfter, text: '' }, new URL('https://a.example'), 1_000).retry).toEqual(
    retry,
  );
});
