// Creates the notification targets from their settings, in coordinator.toml or from the API.

import type { Target } from './delivery-queue.ts';
import { createEmail } from './email.ts';
import type { NotifyConfig } from './notify-config.ts';
import type { TargetSettings } from './target-settings.ts';
import { createWebhook } from './webhook.ts';

/** Returns one target for each webhook and one for email. Throws MortarError('bad-config') for an invalid address. */
export function createTargets({ webhooks, email, ...rest }: NotifyConfig): Target[] {
  const page = rest.page ?? null;
  return [
    ...Object.entries(webhooks).map(([name, webhook]) => ({
      ...createWebhook(name, webhook, page),
      settings: webhook,
    })),
    ...(email === undefined ? [] : [{ ...createEmail(email, page), settings: email }]),
  ];
}

/** Returns the target called `name`. `page` is the URL of the dashboard, for links. */
export function createTarget(
  name: string,
  { webhook, email }: TargetSettings,
  page: string | null,
): Target | null {
  if (webhook !== undefined) return { ...createWebhook(name, webhook, page), settings: webhook };
  return email === undefined ? null : { ...createEmail(email, page), name, settings: email };
}
