// Notification settings in coordinator.toml. Keys and passwords are in separate files.
import { type Static, Type } from 'typebox';
import { acceptedCodes } from '../../shared/model/findings/finding.ts';
import { newsEvents } from '../../shared/model/findings/notification.ts';
import { severities } from '../../shared/model/findings/severity.ts';
import { AbsolutePath } from '../../shared/model/names.ts';
import { OneOf, Strict } from '../../shared/model/schema.ts';
import { hostSetting } from '../settings/host-setting.ts';

const wanted = {
  /** Less severe findings are not sent. */
  severity: Type.Unsafe<(typeof severities)[number]>({ ...OneOf(severities), default: 'warning' }),
  events: Type.Array(OneOf(newsEvents), { default: [...newsEvents], maxItems: newsEvents.length }),
  /** Without it, all findings are sent. */
  codes: Type.Optional(
    Type.Array(OneOf(acceptedCodes, { 'x-listed-in': 'man mortar-findings' }), {
      minItems: 1,
      maxItems: acceptedCodes.length,
      description: 'the codes of the only findings to send, such as ["share-full"]',
    }),
  ),
};

const formats = ['data', 'text', 'teams', 'discord'] as const;

export const WebhookConfig = Strict(
  {
    /** User and password are not allowed in the URL: they would appear in logs on the way. */
    url: Type.String({
      pattern: '^https?://[^/?#@\\s]+([/?#]\\S*)?$',
      maxLength: 2048,
      'x-kind': 'url',
      description: 'an address like "https://example.org/hook", without a user or password in it',
      // The path of a webhook is often its only secret.
      writeOnly: true,
    }),
    /** File with the signing key in base64. Without it, messages are not signed. */
    secret_file: Type.Optional(AbsolutePath),
    /** data: JSON for programs. text: sentences for the chat that the URL belongs to. The others name the chat, for any URL. */
    format: Type.Unsafe<(typeof formats)[number]>({ ...OneOf(formats), default: 'data' }),
    ...wanted,
  },
  // Without this default, the defaults of its keys are not applied under names that users choose.
  { default: {} },
);
export type WebhookConfig = Static<typeof WebhookConfig>;

const MailAddress = Type.String({
  pattern: '^([^<>\\r\\n]*<)?[^\\s<>@,]+@[^\\s<>@,]+>?$',
  maxLength: 320,
  'x-kind': 'email',
  description: 'an address like "ops@example.org" or "Mortar <mortar@example.org>"',
});

export const EmailConfig = Strict({
  host: Type.String({
    ...hostSetting,
    description: 'an address or a name without a port, such as "smtp.example.org"; `port` sets the port',
  }),
  port: Type.Optional(Type.Integer({ minimum: 1, maximum: 65535 })),
  /** starttls: connects in clear text and continues only after an upgrade to TLS. On port 465, TLS from the start is tried first. */
  tls: Type.Unsafe<'starttls' | 'always' | 'never'>({
    ...OneOf(['starttls', 'always', 'never']),
    default: 'starttls',
  }),
  user: Type.Optional(Type.String({ minLength: 1, maxLength: 320 })),
  password_file: Type.Optional(AbsolutePath),
  from: MailAddress,
  to: Type.Array(MailAddress, { minItems: 1, maxItems: 50 }),
  ...wanted,
});
export type EmailConfig = Static<typeof EmailConfig>;

export const NotifyConfig = Strict(
  {
    /** URL of the dashboard, for links in notifications. */
    page: Type.Optional(
      Type.String({
        pattern: '^https?://[^\\s#]+$',
        maxLength: 2048,
        'x-kind': 'url',
        description: 'the address of the page, like "https://mortar.example.org:7480"',
      }),
    ),
    /** Keyed by the name that the operator chooses. */
    webhooks: Type.Record(Type.String({ pattern: '^(?!email$)[a-z0-9][a-z0-9-]{0,62}$' }), WebhookConfig, {
      default: {},
      maxProperties: 50,
      description:
        'tables [notify.webhooks.NAME], where NAME has lower-case letters, digits and "-" and is not "email"',
    }),
    email: Type.Optional(EmailConfig),
  },
  { default: {} },
);
export type NotifyConfig = Static<typeof NotifyConfig>;
