// Creates the notification targets from the configuration.
import type { Target } from './delivery-queue.ts';
import { createEmail } from './email.ts';
import type { NotifyConfig } from './notify-config.ts';
import { createWebhook } from './webhook.ts';

/** Returns one target for each webhook and one for email. Throws MortarError('bad-config') for an invalid address. */
export function createTargets({ webhooks, email, ...rest }: NotifyConfig): Target[] {
  const page = rest.page ?? null;
  return [
    ...Object.entries(webhooks).map(([name, webhook]) => createWebhook(name, webhook, page)),
    ...(email === undefined ? [] : [createEmail(email, page)]),
  ];
}
