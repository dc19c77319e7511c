// Adds or changes a notification target. Its secrets are never shown: an empty field keeps the stored one.
import { useState } from 'preact/hooks';
import type { ShownTarget } from '../../../api/views/notification-view.ts';
import {
  allEvents,
  draftOf,
  emptyDraft,
  eventLabels,
  settingsIn,
  type TargetDraft,
} from '../../client/target-draft.ts';
import { Action } from '../forms/action.tsx';
import { Checkboxes } from '../forms/controls.tsx';
import { ChoiceField, TextField } from '../forms/field.tsx';

interface Props {
  /** The target to change. Null to add one. */
  readonly existing: { readonly name: string; readonly settings: ShownTarget } | null;
  readonly onClose: () => void;
}

type DraftText = Exclude<keyof TargetDraft, 'kind' | 'severity' | 'events' | 'tls'>;

interface PartProps {
  readonly draft: TargetDraft;
  readonly existing: Props['existing'];
  readonly set: (changes: Partial<TargetDraft>) => void;
  /** Returns the properties of a field that edits this text of the draft. */
  readonly bind: (key: DraftText) => { value: string; onInput: (text: string) => void };
}

const kinds = {
  chat: 'Chat (Slack, Mattermost …)',
  teams: 'Microsoft Teams',
  discord: 'Discord',
  webhook: 'Webhook (JSON)',
  email: 'Email',
};
const severities = { critical: 'critical only', warning: 'warning and critical', info: 'all' };
const encryptions = { starttls: 'STARTTLS', always: 'TLS', never: 'none' };

export function TargetForm({ existing, onClose }: Props) {
  const [name, setName] = useState(existing?.name ?? '');
  const [draft, setDraft] = useState(existing === null ? emptyDraft : draftOf(existing.settings));
  const set = (changes: Partial<TargetDraft>) => setDraft({ ...draft, ...changes });
  const bind = (key: DraftText) => ({ value: draft[key], onInput: (text: string) => set({ [key]: text }) });
  const part = { draft, existing, set, bind };
  return (
    <form class="entries" onSubmit={(event) => event.preventDefault()}>
      <h2>{existing === null ? 'Add notification target' : `Change ${existing.name}`}</h2>
      {existing === null && (
        <>
          <TextField label="Name" hint="Lower-case letters, digits and “-”" value={name} onInput={setName} />
          <ChoiceField label="Type" value={draft.kind} choices={kinds} onChange={(kind) => set({ kind })} />
        </>
      )}
      {draft.kind === 'email' ? <EmailFields {...part} /> : <WebhookFields {...part} />}
      <ChoiceField
        label="Findings"
        value={draft.severity}
        choices={severities}
        onChange={(severity) => set({ severity })}
      />
      <TextField
        label="Only these findings"
        hint="Optional codes, separated by commas"
        placeholder="all"
        {...bind('codes')}
      />
      <Checkboxes
        legend="Events"
        choices={allEvents}
        textOf={(event) => eventLabels[event]}
        chosen={draft.events}
        onChange={(events) => set({ events })}
      />
      <p class="actions">
        <Action
          method="PUT"
          path={`/v1/notifications/${encodeURIComponent(name.trim() || '-')}`}
          body={settingsIn(draft)}
          needs="admin"
          weight="main"
          onDone={onClose}
        >
          Save target
        </Action>
        <button type="button" onClick={onClose}>
          Close
        </button>
      </p>
    </form>
  );
}

function WebhookFields({ draft, existing, bind }: PartProps) {
  return (
    <>
      <TextField
        label="URL"
        hint="Stored as a secret, because its path often grants access"
        isSecret={existing !== null}
        placeholder={existing === null ? 'https://chat.example.org/hooks/…' : 'unchanged'}
        {...bind('url')}
      />
      {draft.kind === 'webhook' && (
        <TextField
          label="Signing secret"
          hint="Optional. To create one: openssl rand -base64 32"
          isSecret
          placeholder={existing?.settings.webhook?.isSigned ? 'unchanged' : 'none'}
          {...bind('secret')}
        />
      )}
    </>
  );
}

function EmailFields({ draft, existing, set, bind }: PartProps) {
  return (
    <>
      <TextField
        label="Recipients"
        hint="Separated by commas"
        placeholder="storage@example.org"
        {...bind('to')}
      />
      <TextField label="Sender" placeholder="mortar@example.org" {...bind('from')} />
      <TextField label="Mail server" placeholder="mail.example.org" {...bind('host')} />
      <ChoiceField
        label="Encryption"
        value={draft.tls}
        choices={encryptions}
        onChange={(tls) => set({ tls })}
      />
      <TextField label="Port" placeholder={draft.tls === 'always' ? '465' : '587'} {...bind('port')} />
      <TextField label="User" placeholder="none" {...bind('user')} />
      <TextField
        label="Password"
        isSecret
        placeholder={existing?.settings.email?.hasPassword ? 'unchanged' : 'none'}
        {...bind('password')}
      />
    </>
  );
}
