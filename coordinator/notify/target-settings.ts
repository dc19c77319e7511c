// Notification targets that operators add through the API, with the same settings as in coordinator.toml. Their secrets are stored with
// them, not in separate files.
import { type Static, Type } from 'typebox';
import { Strict } from '../../shared/model/schema.ts';
import { EmailConfig, WebhookConfig } from './notify-config.ts';

const { url, secret_file: _, ...webhook } = WebhookConfig.properties;
const secret = Type.Optional(
  Type.String({
    pattern: '^(whsec_)?[A-Za-z0-9+/]{32,1000}=*$',
    description: 'at least 24 bytes in base64, as from: openssl rand -base64 32',
    writeOnly: true,
  }),
);
const { password_file: __, ...email } = EmailConfig.properties;
const password = Type.Optional(Type.String({ minLength: 1, maxLength: 1000, writeOnly: true }));

/** Exactly one of `webhook` and `email`. */
export const TargetSettings = Strict({
  webhook: Type.Optional(Strict({ url, secret, ...webhook })),
  email: Type.Optional(Strict({ ...email, password })),
});
export type TargetSettings = Static<typeof TargetSettings>;

/** The same for a change: missing secrets stay as they are. The URL of a webhook is one of them. */
export const TargetChange = Strict({
  webhook: Type.Optional(Strict({ url: Type.Optional(url), secret, ...webhook })),
  email: TargetSettings.properties.email,
});
export type TargetChange = Static<typeof TargetChange>;

/** The settings without secrets. */
export const ShownTarget = Type.Object({
  webhook: Type.Optional(Type.Object({ ...webhook, isSigned: Type.Boolean() })),
  email: Type.Optional(Type.Object({ ...email, hasPassword: Type.Boolean() })),
});
export type ShownTarget = Static<typeof ShownTarget>;

export function withoutSecrets({ webhook, email }: TargetSettings): ShownTarget {
  if (webhook !== undefined) {
    const { url: _, secret, ...rest } = webhook;
    return { webhook: { ...rest, isSigned: secret !== undefined } };
  }
  if (email === undefined) return {};
  const { password, ...rest } = email;
  return { email: { ...rest, hasPassword: password !== undefined } };
}

/** Names the secrets that differ, for the audit log. Only the host of a webhook is shown, because its path is often a secret. */
export function changedSecrets(before: TargetSettings, after: TargetSettings): string[] {
  const [old, now] = [before, after].map(({ webhook }) => webhook && new URL(webhook.url).origin);
  const isMoved = before.webhook?.url !== after.webhook?.url;
  return [
    ...(isMoved ? [`webhook.url: ${old === now ? 'changed' : `${old ?? 'none'} → ${now ?? 'none'}`}`] : []),
    ...(before.webhook?.secret === after.webhook?.secret ? [] : ['webhook.secret: changed']),
    ...(before.email?.password === after.email?.password ? [] : ['email.password: changed']),
  ];
}
