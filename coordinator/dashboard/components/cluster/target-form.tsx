// Adds or changes a notification target. Its secrets are never shown: an empty field keeps the stored one.
import { useLayoutEffect } from 'preact/hooks';
import type { ShownTarget } from '../../../api/views/notification-view.ts';
import { questions } from '../../client/questions.ts';
import { draftOf, emptyDraft, eventLabels, settingsIn, type TargetDraft } from '../../client/target-draft.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { type Field, type Form, useForm } from '../../client/use-form.ts';
import { Answered } from '../elements/answered.tsx';
import { Action } from '../forms/action.tsx';
import { CloseButton, FormFields } from '../forms/form.tsx';

const kinds = {
  chat: 'Chat (Slack, Mattermost …)',
  teams: 'Microsoft Teams',
  discord: 'Discord',
  webhook: 'Webhook (JSON)',
  email: 'Email',
};
const severities = { critical: 'critical only', warning: 'warning and critical', info: 'all' };
const encryptions = { starttls: 'STARTTLS', always: 'TLS', never: 'none' };

type Name = keyof TargetDraft | 'name';

/** `stored` is null for a new target. */
function fieldsFor(
  { kind, tls }: Partial<Record<Name, string>>,
  stored: ShownTarget | null,
): Record<Name, Field> {
  const ofEmail = { isHidden: kind !== 'email' };
  return {
    name: {
      label: 'Name',
      hint: 'Lower-case letters, digits and “-”',
      isRequired: true,
      isHidden: stored !== null,
    },
    kind: { label: 'Type', choices: kinds, isHidden: stored !== null },
    url: {
      label: 'URL',
      kind: stored === null ? 'unstored' : 'secret',
      hint: 'Stored as a secret, because its path often grants access',
      placeholder: stored === null ? 'https://chat.example.org/hooks/…' : 'unchanged',
      isHidden: kind === 'email',
    },
    secret: {
      label: 'Signing secret',
      kind: 'secret',
      hint: 'Optional. To create one: openssl rand -base64 32',
      placeholder: stored?.webhook?.isSigned ? 'unchanged' : 'none',
      isHidden: kind !== 'webhook',
    },
    to: { label: 'Recipients', hint: 'Separated by commas', placeholder: 'storage@example.org', ...ofEmail },
    from: { label: 'Sender', placeholder: 'mortar@example.org', ...ofEmail },
    host: { label: 'Mail server', placeholder: 'mail.example.org', ...ofEmail },
    tls: { label: 'Encryption', choices: encryptions, ...ofEmail },
    port: { label: 'Port', placeholder: tls === 'always' ? '465' : '587', ...ofEmail },
    user: { label: 'User', placeholder: 'none', ...ofEmail },
    password: {
      label: 'Password',
      kind: 'secret',
      placeholder: stored?.email?.hasPassword ? 'unchanged' : 'none',
      ...ofEmail,
    },
    severity: { label: 'Findings', choices: severities },
    codes: { label: 'Only these findings', hint: 'Optional codes, separated by commas', placeholder: 'all' },
    events: { label: 'Events', kind: 'several', choices: eventLabels },
  };
}

export function NewTarget({ onClose }: { onClose: () => void }) {
  const fields = (values: Partial<Record<Name, string>>) => fieldsFor(values, null);
  const form = useForm('new target', fields, { present: emptyDraft, isNew: true });
  return <TargetForm form={form} title="Add notification target" onClose={onClose} />;
}

export function ChangeTarget({ name, onClose }: { name: string; onClose: () => void }) {
  const answer = useAnswer(questions.notificationTarget(name));
  const { value, version, refusal } = answer;
  const fields = (values: Partial<Record<Name, string>>) => fieldsFor(values, value ?? {});
  const form = useForm(`target ${name}`, fields, { present: { ...draftOf(value ?? {}), name }, version });
  useLayoutEffect(() => {
    if (value !== null) form.open();
  }, [value !== null]);
  // The form of a target that was removed stays, and saving it is refused.
  const title = refusal?.status === 404 ? `${name} was removed` : `Change ${name}`;
  if (form.isOpen) return <TargetForm form={form} title={title} onClose={onClose} />;
  return refusal?.status === 404 ? null : <Answered to={answer}>{() => null}</Answered>;
}

function TargetForm({ form, title, onClose }: { form: Form<Name>; title: string; onClose: () => void }) {
  return (
    <FormFields form={form} title={title} class="entries opened">
      <p class="actions">
        <Action
          method="PUT"
          path={`/v1/notifications/${encodeURIComponent(form.values.name.trim())}`}
          body={settingsIn(form.values as TargetDraft)}
          needs="admin"
          weight="main"
          form={form}
          onDone={onClose}
        >
          Save target
        </Action>
        <CloseButton form={form} onClose={onClose} />
      </p>
    </FormFields>
  );
}
