// The form of a notification target as texts, PURE, and its conversion from and to the settings of the API.
import { readList, readListOf } from '../../../shared/lib/read-value.ts';
import type { NewsEvent } from '../../../shared/model/findings/notification.ts';
import type { Severity } from '../../../shared/model/findings/severity.ts';
import type { ShownTarget, TargetChange } from '../../api/views/notification-view.ts';
import { numberIn } from './exact-values.ts';

type Webhook = NonNullable<ShownTarget['webhook']>;
type Email = NonNullable<ShownTarget['email']>;

const formatOfKind = { chat: 'text', webhook: 'data', teams: 'teams', discord: 'discord' } as const;
const kindOfFormat = { text: 'chat', data: 'webhook', teams: 'teams', discord: 'discord' } as const;

export const eventLabels: Readonly<Record<NewsEvent, string>> = {
  finding: 'new findings',
  'finding-over': 'resolved findings',
  'plan-waiting': 'plans pending approval',
  'plan-done': 'completed plans',
  'plan-failed': 'failed plans',
};

/** Lists have commas. Secrets are empty unless the user enters a new one. */
export const emptyDraft = {
  kind: 'chat' as keyof typeof formatOfKind | 'email',
  severity: 'warning' as Severity,
  events: Object.keys(eventLabels).join(),
  tls: 'starttls' as Email['tls'],
  ...{ codes: '', url: '', secret: '', password: '', host: '', port: '', user: '', from: '', to: '' },
};
export type TargetDraft = Readonly<typeof emptyDraft>;

export function draftOf({ webhook, email }: ShownTarget): TargetDraft {
  const { severity, events, codes = [] } = webhook ?? email ?? {};
  if (severity === undefined) return emptyDraft;
  const draft = { ...emptyDraft, severity, events: String(events), codes: codes.join(', ') };
  if (email === undefined) return { ...draft, kind: kindOfFormat[webhook?.format ?? 'text'] };
  const { host, port = '', tls, user = '', from, to } = email;
  return { ...draft, kind: 'email', host, tls, user, from, port: String(port), to: to.join(', ') };
}

/** Returns the request body. Empty texts are left out: then secrets stay as they are, and other settings get their defaults. */
export function settingsIn(draft: TargetDraft): TargetChange {
  const { kind, severity, events, url, secret, password, host, port, tls, user, from, to } = draft;
  const codes = readListOf(undefined, draft.codes) as Webhook['codes'];
  const wanted = { severity, events: readList(events) as NewsEvent[], ...(codes?.length && { codes }) };
  if (kind !== 'email') {
    const format = formatOfKind[kind];
    return { webhook: { ...wanted, format, ...given({ url: url.trim(), secret: secret.trim() }) } };
  }
  return {
    email: {
      ...wanted,
      host: host.trim(),
      tls,
      from: from.trim(),
      to: readListOf('email', to),
      ...given({ user: user.trim(), password }),
      ...(port.trim() !== '' && { port: numberIn(port) }),
    },
  };
}

function given<T extends Record<string, string>>(texts: T): Partial<T> {
  return Object.fromEntries(Object.entries(texts).filter(([, text]) => text !== '')) as Partial<T>;
}
